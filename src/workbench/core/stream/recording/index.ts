export { type Delay, delayText, readDelay } from "./delay.ts";
export { linesWithMakers, withMaker } from "./earlier-origins.ts";
export {
  LINE,
  type LineKind,
  RECORDING_LIMITS,
  type RecordingHeader,
  type RecordingLine,
  createLineWriter,
  headerLine,
  keyframeOf,
  readRecordingLine,
} from "./recording-line.ts";
export {
  type RecordingEntry,
  type RecordingPosition,
  RecordingReader,
  limitText,
  linesOf,
  readRecording,
} from "./recording.ts";
export { DAMAGED_LINE, redactRecording } from "./redact-recording.ts";
