export {
  ClassroomShare,
  EmbedButton,
  LocalLinkWarning,
  SaveClassroom,
  UnfinishedWarning,
  studentsLink,
} from "./ClassroomShare.tsx";
export {
  UNFINISHED,
  firstUnfinished,
  keepUnfinished,
  unfinishedAt,
  useFirstUnfinished,
} from "./unfinished-questions.ts";
