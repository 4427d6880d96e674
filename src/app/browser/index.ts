export {
  LECTURE_RUN,
  type LectureItem,
  addressOfLecture,
  addressOfLogLine,
  addressOfRecording,
  asksForRecording,
  readAddress,
  runInLink,
  setHash,
  showAddress,
  updateAddress,
  withRecording,
  withRun,
  withSource,
} from "./page-address.ts";
export {
  type Preferences,
  RECENT_LIMIT,
  announcesAlarms,
  createPreferences,
} from "./preferences.ts";
export { type Storages, readStored, readStoredJson, writeStored } from "./storage.ts";
