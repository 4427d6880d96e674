/**
 * Reads the session that a resume point names. Its elections stand in for the lines that are
 * missing.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { missedPart } from "#workbench/core/stream/merge/missed-past.ts";
import type { Frame } from "#viewer/core/protocol/index.ts";
import { LINE } from "#workbench/core/stream/recording/index.ts";
import type { ResumePoint } from "./resume-point.ts";
import type { RecordedLine } from "./recorded-line.ts";
import { gapLines, holdsFrame, isWhole, readStretches, unpackChunks } from "./saved-lines.ts";
import { type SessionChunk, sizeOfChunk } from "./session-storage.ts";
import type { SessionEnd, WrittenChunk } from "./session-writer.ts";
import type { TimeSlices } from "./time-slices.ts";

/**
 * So that a reload is quick, only about this much is read again. Of the time before, the page gets
 * the elections.
 */
export const REPLAY_LIMITS = { letters: 16_000_000, chunks: 3_000 } as const;

/** Saved times are rounded, so they may differ from the resume point's by this much. */
export const ROUNDING_MS = 0.01;

/** Its instants are the resume point's. */
export interface EarlierSession {
  /** The first line holds a frame. */
  readonly lines: readonly RecordedLine[];
  /** The lines confirm the cluster's state until then. */
  readonly until: Instant;
  /** Why some lines are missing, if any are. */
  readonly loss: "damaged" | "tooLong" | "slow" | undefined;
  /** The saved chunks, and where saving goes on after them. */
  readonly chunks: readonly WrittenChunk[];
  readonly end: SessionEnd;
}

export async function readEarlierSession(
  stored: readonly SessionChunk[],
  resumePoint: ResumePoint,
  slices: TimeSlices,
): Promise<EarlierSession> {
  const { start, until, end, elections } = resumePoint;
  const own = stored.filter(({ number }) => number >= end.first && number < end.next);
  const chunks = own.map(describe);
  const skipped = firstToRead(chunks);
  const first = chunks[skipped]?.number ?? end.first;
  const newest = own.slice(Math.max(0, skipped));
  const texts = await unpackChunks(newest, start, slices);
  texts.push({ number: end.next, text: end.unsaved, end: end.at });
  const stretches = await readStretches(texts, first, slices);

  let lines: readonly RecordedLine[] = [];
  for (const stretch of stretches) {
    const [next] = stretch;
    // A keyframe has the time of the frame before it.
    const followsLoss = stretch !== stretches[0] || texts[0]?.number !== end.first;
    const margin = followsLoss && next?.kind === LINE.keyframe ? ROUNDING_MS : -ROUNDING_MS;
    const older = elections.filter(({ at }) => at < (next?.at ?? Infinity) + margin);
    lines = lines.concat(fillHole(lines, older, next?.at), stretch);
  }

  const begin = lines.findIndex(holdsFrame);
  const lastAt = lines.at(-1)?.at ?? until;
  const cut = first > end.first ? "tooLong" : undefined;

  return {
    lines: begin < 0 ? [] : lines.slice(begin),
    until: stretches.at(-1)?.length === 0 ? lastAt : instant(Math.max(lastAt, until)),
    loss: isWhole(texts, first, end.next) ? cut : "damaged",
    chunks,
    end,
  };
}

/** Returns the lines for the time from `before` until `to`: its elections, or else a gap. */
function fillHole(
  before: readonly RecordedLine[],
  elections: readonly Frame[],
  to: Instant | undefined,
): readonly RecordedLine[] {
  const lineOf = ({ at, wire }: Frame): RecordedLine => ({
    at: instant(Math.min(at, to ?? at)),
    kind: LINE.frame,
    text: wire,
  });

  const last = before.at(-1);
  if (last === undefined) return elections.map(lineOf);

  // The time of day, by which a stretch is dated, has whole milliseconds.
  const since = last.at + 2;
  const missed = missedPart({ frames: elections }, since, { evenIfQuiet: true }).map(lineOf);
  const knownFrom = missed[0]?.at ?? to;
  if (knownFrom === undefined) return [];

  const wasLost = before.findLast(({ kind }) => kind === LINE.gap)?.text === "lost";
  return wasLost || knownFrom > since ? [...gapLines(last.at, knownFrom), ...missed] : missed;
}

function describe(chunk: SessionChunk): WrittenChunk {
  const { number, letters, hasKeyframe, wall } = chunk;
  return { number, bytes: sizeOfChunk(chunk), letters, hasKeyframe, wall };
}

/** The index of the chunk at which the limits are reached, or -1 if all are within them. */
function firstToRead(chunks: readonly WrittenChunk[]): number {
  let total = 0;
  return chunks.findLastIndex(({ letters, hasKeyframe }, place) => {
    total += letters;
    const isEnough = total > REPLAY_LIMITS.letters || chunks.length - place > REPLAY_LIMITS.chunks;
    return isEnough && hasKeyframe;
  });
}
