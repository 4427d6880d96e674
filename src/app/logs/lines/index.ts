export { readerOf } from "./line-file.ts";
export { lineMessage } from "./line-message.ts";
export { type ShownFact, lineOf } from "./line-of.ts";
export { LineTimes } from "./line-times.ts";
export { type TimedLine, raftLinesOf } from "./raft-lines.ts";
export { type SearchProgress, searchLines } from "./search-lines.ts";
