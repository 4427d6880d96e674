/**
 * Picks evenly spaced lines, so that a log's timestamps can be tracked without parsing every line.
 */
import type { UnwrappedLine } from "../unwrapped-line.ts";
import { LINE_END } from "./word-search.ts";

export const SAMPLE_BYTES = 65_536;
/** How far into a line a timestamp is sought, and the lengths of its date and its time of day. */
const STAMP = { within: 100, date: "2026-01-05T".length, clock: "10:00:00".length } as const;
const DECODER = new TextDecoder();

/** The start of the line that ends at `end`, which is the offset just after its newline. */
export function lineBefore(bytes: Uint8Array, end: number): number {
  return bytes.subarray(0, end - 1).lastIndexOf(LINE_END) + 1;
}

/**
 * The end offset of the next sample after the line `last`, which ends at `end`. Parsing is slow, so
 * in a single writer's log it skips ahead for as long as the timestamps rise when compared as text.
 */
export function nextSample(
  bytes: Uint8Array,
  end: number,
  step: number,
  last: Pick<UnwrappedLine, "host" | "time"> | undefined,
): number {
  const after = (at: number): number =>
    bytes.indexOf(LINE_END, Math.min(at + step, bytes.length - 1)) + 1 || bytes.length;
  if (last?.time === undefined || last.host !== undefined) return after(end);

  let taken = end;
  let stamp = stampOf(bytes, end);
  while (taken < bytes.length && stamp !== undefined) {
    const next = after(taken);
    const later = stampOf(bytes, next);
    if (later?.date !== stamp.date || later.clock < stamp.clock) break;
    taken = next;
    stamp = later;
  }

  return taken === end ? after(end) : taken;
}

function stampOf(bytes: Uint8Array, end: number): Record<"date" | "clock", string> | undefined {
  const from = lineBefore(bytes, end);
  const text = DECODER.decode(bytes.subarray(from, Math.min(end, from + STAMP.within)));
  const at = text.search(/\d\d:\d\d:\d\d/);
  if (at < 0) return undefined;
  const date = text.slice(Math.max(0, at - STAMP.date), at);
  return { date, clock: text.slice(at, at + STAMP.clock) };
}
