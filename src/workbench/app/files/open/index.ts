export {
  type FileOpenerDeps,
  type RecordingOpener,
  type RecordingOpenerDeps,
  createRecordingOpener,
} from "./open-recording.ts";
export { LINK_BYTES, deflateText, toBase64Url, inflateText } from "./link-encoding.ts";
export { StoredRecording, type StoredEntry } from "../reading/stored-recordings.ts";
