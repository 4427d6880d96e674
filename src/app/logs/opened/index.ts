export {
  type HistoryChoice,
  type LogLine,
  type OpenedLogs,
  type ReadHistory,
  type ReadLines,
  instantIn,
  openedLogsOf,
  setOpenedLogs,
} from "./opened-logs.ts";
export { type LogGap, logGapsOf } from "./log-gaps.ts";
