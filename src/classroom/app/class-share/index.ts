export {
  ClassroomShare,
  EmbedButton,
  LocalLinkWarning,
  SaveClassroom,
  UnfinishedWarning,
  studentsLink,
} from "./ClassroomShare.tsx";
export {
  firstUnfinished,
  keepUnfinished,
  unfinishedAt,
  useFirstUnfinished,
} from "./unfinished-questions.ts";
