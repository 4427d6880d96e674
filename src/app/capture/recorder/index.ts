export { type CaptureState, Capture, captureOf } from "./capture.ts";
export { download } from "./file-output.ts";
export type { FinishedRecording, LiveRecorder } from "./recorder.ts";
export { type Excerpt, type ExcerptLink, createExcerptLink } from "./excerpt.ts";
export type { SavedSession } from "./session-storage.ts";
