export { readerOf } from "./line-file.ts";
export { LineTimes, type ShownFact, type TimedLine, lineOf, raftLinesOf } from "./raft-lines.ts";
export { type SearchProgress, searchLines } from "./search-lines.ts";
