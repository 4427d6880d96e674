/** Reads a line's time quickly, from the offsets at which a similar line of the same day had it. */
import { type LogTime, nearestZone } from "../log-time.ts";
import { timestampAt } from "./timestamps.ts";
import type { UnwrappedLine } from "../unwrapped-line.ts";
import { CLOCK_ERROR_MS } from "../times.ts";

/** The position of a time of day in a line, written by the program or by a wrapper. */
export interface LineClock {
  readonly from: number;
  readonly to: number;
  /** The Unix time in milliseconds at which this clock showed 00:00:00. */
  readonly midnight: number;
  /** True if this clock shows exactly the line's time. */
  readonly isExact: boolean;
}

const CLOCK = /(?<!\d)\d\d?:\d\d:\d\d(?:[.,]\d+)?(?!\d)/g;
/** A time of day in 24-hour format, with two digits for the hour. */
const IN_FULL = /^\d\d:\d\d:\d\d(?:[.,]\d{1,9})?(?!\d|[.,]\d| [AP]M)/;
const WHOLE = "00:00:00".length;

/**
 * Finds the times of day outside a line's message. Returns none unless all are close to the line's
 * time, and one matches it exactly.
 */
export function clocksIn(
  text: string,
  { time, message, fields }: UnwrappedLine,
  bytes: Uint8Array,
): readonly LineClock[] {
  if (time === undefined) return [];
  const said = [message, ...Object.values(fields).filter((value) => !isTimestamp(value))];
  const quoted = JSON.stringify(said);
  const clocks: LineClock[] = [];
  for (const { 0: clock, index: from } of text.matchAll(CLOCK)) {
    if (quoted.includes(clock)) continue;
    const to = from + clock.length;
    const midnight = nearestZone(time.at - readClock(bytes, from, to, 0));
    const apartMs = Math.abs(readClock(bytes, from, to, midnight) - time.at);
    if (apartMs > CLOCK_ERROR_MS || !IN_FULL.test(text.slice(from))) return [];
    const precisionMs = Math.max(0.001, 1_000 / 10 ** Math.max(0, clock.length - WHOLE - 1));
    clocks.push({ from, to, midnight, isExact: apartMs === 0 && precisionMs === time.precisionMs });
  }

  return clocks.some(({ isExact }) => isExact) ? clocks : [];
}

function isTimestamp(value: unknown): boolean {
  return typeof value === "string" && timestampAt(value, 0)?.length === value.length;
}

/**
 * Reads the time of the line that starts at `begin`, or undefined if its clocks disagree. `like` is
 * the time of the line in which the clocks were found.
 */
export function timeByClocks(
  clocks: readonly LineClock[],
  like: LogTime,
  bytes: Uint8Array,
  begin: number,
): LogTime | undefined {
  let at = Number.NaN;
  let least = Infinity;
  let most = -Infinity;
  for (const { from, to, midnight, isExact } of clocks) {
    const shown = readClock(bytes, begin + from, begin + to, midnight);
    if (isExact && !Number.isNaN(at) && shown !== at) return undefined;
    if (isExact) at = shown;
    least = Math.min(least, shown);
    most = Math.max(most, shown);
  }

  if (most - least > CLOCK_ERROR_MS) return undefined;
  const { precisionMs, hasZone, lacks } = like;
  return lacks === undefined ? { at, precisionMs, hasZone } : { lacks, at, precisionMs, hasZone };
}

function readClock(bytes: Uint8Array, from: number, to: number, midnight: number): number {
  const minutes = twoDigits(bytes, from) * 60 + twoDigits(bytes, from + 3);
  let fraction = 0;
  let parts = 1;
  for (let at = from + WHOLE + 1; at < to; at += 1) {
    fraction = fraction * 10 + ((bytes[at] as number) & 15);
    parts *= 10;
  }
  const seconds = midnight + (minutes * 60 + twoDigits(bytes, from + 6)) * 1_000;
  return seconds + (fraction / parts) * 1_000;
}

function twoDigits(bytes: Uint8Array, at: number): number {
  return ((bytes[at] as number) & 15) * 10 + ((bytes[at + 1] as number) & 15);
}
