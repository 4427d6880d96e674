export {
  type RecordingOpenerDeps,
  type RecordingOpener,
  createRecordingOpener,
} from "./open-recording.ts";
export { EntryReader } from "../reading/entry-reader.ts";
export { LINK_BYTES, deflateText, toBase64Url, inflateLink, inflateText } from "./link-encoding.ts";
export { blobBytes } from "../reading/blob-bytes.ts";
export { recordingSource } from "./recording-source.ts";
export { StoredRecording, type StoredEntry } from "./stored-recordings.ts";
