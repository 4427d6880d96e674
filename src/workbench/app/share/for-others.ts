/** Reduces a recording for others, in short tasks, so that a large one doesn't freeze the page. */
import { CutNames, shareRecording } from "#workbench/core/stream/sharing/index.ts";
import { TimeSlices } from "../capture/time-slices.ts";

const PART_LENGTH = 65_536;

export interface TextChoice {
  /** Quoted log lines and the full texts of messages are included. */
  readonly keepsTexts: boolean;
  /** Gets the sentence that tells the sender which names have lost a word, if any have. */
  readonly onCut: (sentence: string | undefined) => void;
}

/** Returns the recording as others get it. If `signal` is aborted, its text is incomplete. */
export async function forOthers<Recording extends { readonly text: string }>(
  recording: Recording,
  { keepsTexts, onCut }: TextChoice,
  signal?: AbortSignal,
): Promise<Recording> {
  const slices = new TimeSlices(() => performance.now());
  const cutNames = new CutNames();
  const parts: string[] = [];
  for (const part of shareRecording(partsOf(recording.text), keepsTexts, cutNames)) {
    parts.push(part);
    if (slices.isUsedUp) await slices.next();
    if (signal?.aborted === true) break;
  }

  onCut(cutNames.describe());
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
