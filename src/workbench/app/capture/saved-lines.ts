/**
 * Reads a session's chunks as lines. A chunk may be damaged or missing, so the result is a list of
 * stretches, with a hole between each two. Lines hold only intervals, so each stretch is dated from
 * its end.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import {
  LINE,
  linesWithMakers,
  readRecordingLine,
} from "#workbench/core/stream/recording/index.ts";
import type { RecordedLine } from "./recorded-line.ts";
import { type SessionChunk, decompress } from "./session-storage.ts";
import type { TimeSlices } from "./time-slices.ts";

export interface ChunkText {
  readonly number: number;
  readonly text: string;
  /** The instant of its last line. */
  readonly end: Instant;
}

/** So many chunks are unpacked at once. One by one, the waiting would take longer than the work. */
const BATCH_SIZE = 16;

/** Unpacks the chunks that are sound. `start` is the Unix time of instant 0. */
export async function unpackChunks(
  chunks: readonly SessionChunk[],
  start: number,
  slices: TimeSlices,
): Promise<ChunkText[]> {
  const texts: (string | undefined)[] = [];
  while (texts.length < chunks.length) {
    const batch = chunks.slice(texts.length, texts.length + BATCH_SIZE);
    texts.push(...(await Promise.all(batch.map(({ packed }) => decompress(packed)))));
    if (slices.isUsedUp) await slices.next();
  }

  return chunks.flatMap(({ number, endsAt, explicitOrigins }, index) => {
    const text = texts[index];
    if (text === undefined) return [];

    const end = instant(endsAt - start);
    return { number, text: explicitOrigins ? text : linesWithMakers(text), end };
  });
}

/** Whether the texts are those of all chunks from `first` to `last`. */
export function isWhole(texts: readonly ChunkText[], first: number, last: number): boolean {
  return texts.length === last - first + 1;
}

/**
 * Returns the stretches, whose lines are in the order of time. A stretch keeps a keyframe only where
 * the cluster's state is needed. `first` is the number of the chunk at which reading was to begin.
 */
export async function readStretches(
  texts: readonly ChunkText[],
  first: number,
  slices: TimeSlices,
): Promise<readonly (readonly RecordedLine[])[]> {
  const stretches: RecordedLine[][] = [];
  let lines: { -readonly [Key in keyof RecordedLine]: RecordedLine[Key] }[] = [];
  let elapsed = 0;
  let lastAt = -Infinity;
  let needsState = texts[0]?.number !== first;
  for (const [index, { number, text, end }] of texts.entries()) {
    for (const row of text.split("\n")) {
      if (slices.isUsedUp) await slices.next();
      const line = row === "" ? undefined : readRecordingLine(row);
      if (line === undefined || !("text" in line)) continue;
      elapsed += line.since;
      if (line.type === LINE.keyframe) {
        if (!needsState && lines.length > 0) continue;
        needsState = false;
      }
      lines.push({ at: instant(elapsed), kind: line.type, text: line.text });
    }

    if (texts[index + 1]?.number === number + 1) continue;
    for (const line of lines) {
      lastAt = Math.max(lastAt, line.at + end - elapsed);
      line.at = instant(lastAt);
    }

    stretches.push(lines);
    lines = [];
    needsState = true;
  }

  return stretches;
}

export function holdsFrame({ kind }: RecordedLine): boolean {
  return kind === LINE.frame || kind === LINE.keyframe;
}

export function gapLines(from: Instant, to: Instant): readonly RecordedLine[] {
  return [
    { at: from, kind: LINE.gap, text: "lost" },
    { at: to, kind: LINE.gap, text: "open" },
  ];
}
