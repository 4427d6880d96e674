export {
  ClassroomShare,
  EmbedButton,
  LocalLinkWarning,
  SaveClassroom,
  UnfinishedWarning,
  studentsLink,
} from "./ClassroomShare.tsx";
