/** Reads the parts of a recording one after the other, as the lines of one recording. */
import { displayText, instant } from "../base/index.ts";
import { LINE, createLineWriter } from "../stream/recording/index.ts";
import {
  InputError,
  type NamedBytes,
  type OpenedRecording,
  type RecordingPart,
} from "./input-types.ts";
import type { Notes } from "./notes.ts";
import type { TextKind } from "./text-kind.ts";
import { type FoundText, decoded, textsIn } from "./texts-in.ts";
import { CONVERTERS } from "./convert/to-recording.ts";
import { limited, recordingOf, wholeLines } from "./recording-parts.ts";

export interface FoundRecording {
  readonly file: NamedBytes;
  readonly name: string;
  readonly kind: Extract<TextKind, { readonly type: "messages" }>;
}

type RecordingParts = AsyncGenerator<RecordingPart>;

/** `found`: in the order of their times. Fails if not even the first part can be read. */
export async function openRecordings(
  found: readonly FoundRecording[],
  notes: Notes,
): Promise<OpenedRecording> {
  const [first, ...more] = found;
  const lines =
    first === undefined || more.length > 0 ? joined(found, notes) : linesOf(first, notes);
  const parts = limited(lines, notes);
  const begun = await parts.next();
  async function* all(): RecordingParts {
    if (begun.done === true) return;
    yield begun.value;
    yield* parts;
  }
  return recordingOf(all(), notes);
}

async function* linesOf({ file, name }: FoundRecording, notes: Notes): RecordingParts {
  for await (const found of textsIn(file)) {
    if (found.name !== name) continue;
    yield* recordingLines(found, notes);
    return;
  }
}

async function* recordingLines(
  { name, kind, content, start }: FoundText,
  notes: Notes,
): RecordingParts {
  if (kind.type !== "messages") return;
  if (kind.form === "recording") yield* wholeLines(content.pieces(), start);
  else {
    const converted = CONVERTERS[kind.form](decoded(content.pieces()), notes.add, name);
    for await (const lines of converted) if (lines !== "") yield { lines };
  }
}

/** The gap or overlap that two parts may have: the clock may have been adjusted in between. */
const TOLERANCE_MS = 2_000;

async function* joined(found: readonly FoundRecording[], notes: Notes): RecordingParts {
  let end: number | undefined;
  for (const recording of found) {
    const start = recording.kind.header?.start ?? 0;
    const missing = end === undefined ? 0 : start - end;
    if (missing < -TOLERANCE_MS) {
      notes.skip(new InputError(recording.name, "It starts before the previous part ends."));
      continue;
    }
    const clock = new LineClock();
    let isFirst = true;
    for await (const { lines } of linesOf(recording, notes)) {
      clock.add(lines);
      const isNext = isFirst && end !== undefined;
      isFirst = false;
      yield { lines: isNext ? continuedLines(lines, missing) : lines };
    }
    end = start + clock.ms;
    if (missing <= TOLERANCE_MS) continue;
    const seconds = (missing / 1_000).toFixed(1);
    notes.add(`${seconds} s are missing before ${displayText(recording.name, 200)}.`);
  }
}

const KEYFRAME = `"${LINE.keyframe}"`;

/** Without the header; after a gap, the keyframe is what a viewer gets on reconnecting. */
function continuedLines(lines: string, missing: number): string {
  const own = lines.slice(lines.indexOf("\n") + 1);
  if (missing <= TOLERANCE_MS) return own;
  const write = createLineWriter("input");
  const gap = write(instant(0), LINE.gap, "lost") + write(instant(missing), LINE.gap, "open");
  return gap + own.replace(KEYFRAME, `"${LINE.frame}"`);
}

/** Adds up the intervals in the lines of a recording, without parsing the lines. */
class LineClock {
  #micros = 0;

  get ms(): number {
    return this.#micros / 1_000;
  }

  /** Whole lines. */
  add(lines: string): void {
    for (let at = 0; at < lines.length;) {
      const comma = lines.indexOf(",", at);
      const since = comma === -1 ? Number.NaN : Number(lines.slice(at + 1, comma));
      if (since >= 0) this.#micros += Math.round(since * 1_000);
      const end = lines.indexOf("\n", at);
      at = end === -1 ? lines.length : end + 1;
    }
  }
}
