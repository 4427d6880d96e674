export type { Report } from "./report.ts";
export { type Answer, answerOf } from "./answer.ts";
export { answerWithoutQuotes, unexplainedWithoutQuotes } from "./shared-answer.ts";
export { answerJson, placeJson, timeFields } from "./forms/json.ts";
export {
  answerMarkdown,
  warningsMarkdown,
  withoutFolders,
  withoutFoldersOf,
} from "./forms/markdown.ts";
export { answerLines, checkLines, warningLines } from "./forms/terminal.ts";
export { describeGroupsStatus } from "./parts/groups-status.ts";
export { placeText } from "./parts/places.ts";
export { type Unexplained, warningsOf } from "./parts/unexplained.ts";
export { reportOfLogs } from "./sources/log-report.ts";
export { reportOfRecording } from "./sources/recording-report.ts";
export { leadershipsIn } from "./sources/recording-elections.ts";
export { RecordingHistory } from "./sources/recording-history.ts";
export { statusToKeep } from "./parts/status.ts";
export { lacksOnlyMajority } from "./final-situation.ts";
export { REPLICATION_S } from "./sources/unchecked-parts.ts";
export { needsBothLines } from "./forms/sections.ts";
