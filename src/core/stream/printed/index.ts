export { LEADER_KINDS, isKnownKind } from "./message-kind.ts";
export { isInferred } from "./printed-cluster.ts";
export { ORIGIN_FRAME, frameInLine, isTorn } from "./printed-line.ts";
export { PrintedLineReader } from "./printed-line-reader.ts";
export {
  type LogPosition,
  type MessageShifts,
  RaftFields,
  type Shift,
  isBehind,
  positionOf,
} from "./raft-fields.ts";
export { type TestMark, testMarkOf } from "./test-marks.ts";
