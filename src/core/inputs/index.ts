export {
  InputError,
  type InputText,
  type LogTexts,
  type NamedBytes,
  type OpenedRecording,
  type RecordingPart,
} from "./input-types.ts";
export { LineSplitter } from "./line-splitter.ts";
export { openInputs } from "./open-inputs.ts";
export { ReadAhead, type ThreadEvent, type Threads, transferListOf } from "./read-ahead.ts";
export { type ReadOptions, noRaftError, noRaftText, readAlone, readLogs } from "./read-logs.ts";
export { LineCutter, isPlainRecording, openPlainRecording } from "./recording-parts.ts";
export { binaryRefusal } from "./refusals.ts";
export { decoded } from "./texts-in.ts";
export { decodeText, encodingOf } from "./unpack/encoding.ts";
export { isArchive } from "./unpack/unpack.ts";
