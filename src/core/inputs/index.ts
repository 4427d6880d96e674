export type {
  InputText,
  LogTexts,
  NamedBytes,
  OpenedInput,
  OpenedRecording,
  RecordingPart,
  RefusedInput,
} from "./input-types.ts";
export { openInputs } from "./open-inputs.ts";
export { GROWTH_CHECKED_BYTES, GROWTH_LIMIT } from "./unpack/inflate.ts";
export { InputError } from "./unpack/input-error.ts";
export { binaryRefusal } from "./refusals.ts";
export { readLogs } from "./read-logs.ts";
export { wholeLines } from "./whole-lines.ts";
export { UNPACK_LIMITS, isArchive } from "./unpack/unpack.ts";
export { readTexts } from "./texts-in.ts";
export { decodeText, encodingOf } from "./unpack/encoding.ts";
