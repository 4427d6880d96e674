/** Reduces a recording for others, in short tasks, so that a large one doesn't freeze the page. */
import { shareRecording } from "../../core/stream/sharing/index.ts";
import { TimeSlices } from "../capture/time-slices.ts";

const PART_LENGTH = 65_536;

/** Returns the recording as others get it. If `signal` is aborted, its text is incomplete. */
export async function forOthers<Recording extends { readonly text: string }>(
  recording: Recording,
  keepsTexts: boolean,
  signal?: AbortSignal,
): Promise<Recording> {
  const slices = new TimeSlices(() => performance.now());
  const parts: string[] = [];
  for (const part of shareRecording(partsOf(recording.text), keepsTexts)) {
    parts.push(part);
    if (slices.isUsedUp) await slices.next();
    if (signal?.aborted === true) break;
  }

  return { ...recording, text: parts.join("") };
}

/** Cuts a text into parts of whole lines. */
function* partsOf(text: string): Generator<string> {
  for (let start = 0; start < text.length;) {
    const end = text.indexOf("\n", start + PART_LENGTH) + 1 || text.length;
    yield text.slice(start, end);
    start = end;
  }
}
