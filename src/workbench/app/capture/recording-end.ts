/** How the last recording ended, while the viewer has yet to be told. It outlasts any source. */
import * as v from "valibot";
import { type StoreApi, createStore } from "zustand/vanilla";
import { readStoredJson, writeStored } from "../browser/index.ts";
import type { AppStore } from "../store/index.ts";
import type { FinishedRecording } from "./recorder.ts";

const INTERRUPTED = v.object({
  name: v.string(),
  where: v.picklist(["disk", "memory"]),
  /** The saved session that holds the same messages. */
  sessionId: v.optional(v.string()),
});

/** A recording that was still being written when the tab's previous page went. */
export type InterruptedRecording = Readonly<v.InferOutput<typeof INTERRUPTED>>;

export type RecordingEnd =
  | { readonly type: "finished"; readonly recording: FinishedRecording }
  | { readonly type: "interrupted"; readonly recording: InterruptedRecording };

export function recordingEndOf(store: AppStore): StoreApi<RecordingEnd | undefined> {
  return store.attachments.getOrCreate(createRecordingEnd);
}

function createRecordingEnd(): StoreApi<RecordingEnd | undefined> {
  const { success, output } = v.safeParse(INTERRUPTED, readStoredJson("recording"));
  if (success) noteInterrupted(undefined);
  return createStore<RecordingEnd | undefined>()(() =>
    success ? { type: "interrupted", recording: output } : undefined,
  );
}

export function showRecordingEnd(store: AppStore, end: RecordingEnd | undefined): void {
  recordingEndOf(store).setState(end, true);
}

/** Leaves word for the tab's next page, or takes it back. */
export function noteInterrupted(recording: InterruptedRecording | undefined): void {
  writeStored("recording", JSON.stringify(recording ?? null));
}
