export {
  LINE,
  type LineKind,
  RECORDING_LIMITS,
  type RecordingHeader,
  createLineWriter,
  headerLine,
  keyframeOf,
  type RecordingLine,
  readRecordingLine,
} from "./recording-line.ts";
export {
  COMPLAINTS_LIMIT,
  type RecordingEntry,
  type RecordingPosition,
  RecordingReader,
  linesOf,
  readRecording,
} from "./recording.ts";
export { redactRecording } from "./redact-recording.ts";
