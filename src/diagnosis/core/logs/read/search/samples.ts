/** Picks lines at even distances, for the readers that follow the times of all lines of a log. */
import type { UnwrappedLine } from "../wrappers/unwrap.ts";
import { LINE_END } from "./word-search.ts";

export const SAMPLE_BYTES = 65_536;
/** A time of day this near a line's beginning, and the date before it. */
const STAMP = { within: 100, date: "2026-01-05T".length, clock: "10:00:00".length } as const;
const DECODER = new TextDecoder();

/** Where the line begins that ends at `end`, after its line end. */
export function lineBefore(bytes: Uint8Array, end: number): number {
  return bytes.subarray(0, end - 1).lastIndexOf(LINE_END) + 1;
}

/**
 * Where the sample ends that follows `last`, which ends at `end`. Parsing is slow, so of samples
 * from one writer whose times rise as text only the last is taken.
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
