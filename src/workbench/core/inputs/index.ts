export {
  InputError,
  type InputText,
  type LogTexts,
  type NamedBytes,
  type OpenedRecording,
  type PrintedFormat,
  type RecordingPart,
  type TextFormats,
} from "./input-types.ts";
export { LineSplitter } from "./line-splitter.ts";
export { InputNotes } from "./notes.ts";
export { openInputs } from "./open-inputs.ts";
export {
  PartCutter,
  headerNotice,
  isPlainRecording,
  openPlainRecording,
} from "./recording-parts.ts";
export { binaryRefusal } from "./refusals.ts";
export { textsIn, bundleWeightOf } from "./texts-in.ts";
export { NO_TIMES, STEP_MS } from "./to-recording.ts";
export {
  PieceDecoder,
  decodeText,
  decoded,
  encodingRefusal,
  unreadableEncodingOf,
} from "./unpack/encoding.ts";
export { isArchive } from "./unpack/unpack.ts";
