/** Aligns two recordings on one clock, and finds where an instant lies in each. */
import { type Instant, duration, instant, formatDuration } from "#viewer/core/base/index.ts";

export interface RecordingSpan {
  /** When the recording begins, in Unix milliseconds; undefined if it does not say. */
  readonly start: number | undefined;
  /** The length of the part that is loaded. */
  readonly lengthMs: number;
  /** Whether the whole recording is loaded. */
  readonly isRead: boolean;
}

export interface Alignment {
  /**
   * How the recordings are aligned: by time of day (`wall`), at their `beginnings`, or by the
   * user's `hand`. `unsettled` means that more must be loaded to know whether they overlap.
   */
  readonly by: "wall" | "beginnings" | "hand" | "unsettled";
  /** How much later recording B begins than A; negative if earlier, and 0 while unsettled. */
  readonly shiftMs: number;
}

/**
 * Aligns two recordings by time of day if they overlap, and otherwise at their beginnings. Once the
 * result is no longer `unsettled`, loading more doesn't change it.
 */
export function alignmentOf(a: RecordingSpan, b: RecordingSpan): Alignment {
  if (a.start !== undefined && b.start !== undefined) {
    const shiftMs = b.start - a.start;
    if (shiftMs <= a.lengthMs && -shiftMs <= b.lengthMs) return { by: "wall", shiftMs };
    const earlier = shiftMs > 0 ? a : b;
    if (!earlier.isRead) return { by: "unsettled", shiftMs: 0 };
  }
  return { by: "beginnings", shiftMs: 0 };
}

const BY = {
  wall: "Aligned by time of day",
  beginnings: "Aligned at the start",
  hand: "Shifted by hand",
};

export function alignmentText({ by, shiftMs }: Alignment): string {
  if (by === "unsettled") {
    return "Not aligned yet: too little is loaded to know whether both are of the same time.";
  }
  if (shiftMs === 0) return `${BY[by]}.`;
  const far = formatDuration(duration(Math.abs(shiftMs)));
  return `${BY[by]}: B begins ${far} ${shiftMs > 0 ? "after" : "before"} A.`;
}

/** Where an instant of the common clock lies in a recording. */
export interface LocatedInstant {
  /** `unread`: after the loaded part; `unsettled`: the recording is not aligned yet. */
  readonly where: "before" | "within" | "after" | "unread" | "unsettled";
  /** The nearest instant in the recording, on its own clock. */
  readonly at: Instant;
  /** How far the instant is before the recording's beginning or after its end; 0 if within. */
  readonly awayMs: number;
}

/**
 * Finds whether `at`, on the recording's own clock, lies before, within or after the loaded range
 * `from` to `to`. `isRead` says whether that range is the whole recording.
 */
export function locateInstant(at: number, from: number, to: number, isRead = true): LocatedInstant {
  if (at < from) return { where: "before", at: instant(from), awayMs: from - at };
  if (at > to) {
    return { where: isRead ? "after" : "unread", at: instant(to), awayMs: at - to };
  }
  return { where: "within", at: instant(at), awayMs: 0 };
}
