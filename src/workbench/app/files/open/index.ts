export {
  type FileOpenerDeps,
  type RecordingOpener,
  type RecordingOpenerDeps,
  createRecordingOpener,
} from "./open-recording.ts";
export { LINK_BYTES, deflateText, inflateText } from "./link-encoding.ts";
export { toBase64Url } from "./recording-in-link.ts";
export { StoredRecording, type StoredEntry } from "../reading/stored-recordings.ts";
