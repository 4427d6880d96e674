/** The times of log lines, their zones, and durations. */
import { DAY_MS, HOUR_MS } from "./times.ts";

export interface LogTime {
  /** Unix time in milliseconds. Without a time zone it is read as UTC. */
  readonly at: number;
  /** The timestamp's resolution in milliseconds. */
  readonly precisionMs: number;
  readonly hasZone: boolean;
  /** What the timestamp omits: the year, the order of day and month, or when the host booted. */
  readonly lacks?: "year" | "order" | "boot";
}

/** Whether `at` is a placeholder. Lines without a time are placed on the first day of 1970. */
export function isUndated(at: number): boolean {
  return at < DAY_MS;
}

const MONTHS = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/**
 * Caches the last formatted day, because `Date` is slow and consecutive times mostly share a day.
 */
let lastDay = { number: 0, text: "1970-01-01" };

/** Formats a time as "2026-03-10 09:14:52", in UTC. */
export function writeLogTime(at: number): string {
  const number = Math.floor(at / DAY_MS);
  if (number !== lastDay.number) {
    // oxlint-disable-next-line no-restricted-globals -- it only computes, and reads no clock
    lastDay = { number, text: new Date(number * DAY_MS).toISOString().slice(0, -14) };
  }
  return `${lastDay.text} ${clockTime(at - number * DAY_MS)}`;
}

/** Turns "2026-03-10 09:14:52" into "Mar 10 09:14:52", and "2026-03-10" into "Mar 10". */
export function withoutYear(written: string): string {
  return written.replace(/^\d{4}-(\d\d)-/, (_, month: string) => `${MONTHS[Number(month) - 1]} `);
}

function clockTime(at: number): string {
  const hours = twoDigits((at / HOUR_MS) % 24);
  const minutes = twoDigits((at / 60_000) % 60);
  return `${hours}:${minutes}:${twoDigits((at / 1_000) % 60)}`;
}

function twoDigits(value: number): string {
  const whole = Math.floor(value);
  return whole >= 0 && whole < 10 ? `0${whole}` : `${whole}`;
}

/** The largest difference between two time zones. */
export const ZONE_LIMIT_MS = 26 * HOUR_MS;
const ZONE_STEP_MS = HOUR_MS / 4;

/** Rounds a duration to a possible difference between time zones: a multiple of 15 minutes. */
export function nearestZone(ms: number): number {
  return Math.round(ms / ZONE_STEP_MS) * ZONE_STEP_MS || 0;
}

/** The first UTC offset that follows a time of day in `text`, in milliseconds. */
export function offsetIn(text: string): number | undefined {
  const found = /:\d\d:\d\d[.,\d]{0,10} ?(?:Z|([+-])([01]\d):?([0-5]\d))/.exec(text);
  if (found === null) return undefined;
  const [, sign, hours = 0, minutes = 0] = found;
  return (sign === "-" ? -60_000 : 60_000) * (60 * Number(hours) + Number(minutes));
}

/** Formats a time as `10:00:08 UTC`, or as `10:00:08 log time` if the log gave no zone. */
export function timeOfDay(at: number, { hasZone }: LogTime): string {
  return `${clockTime(at)} ${hasZone ? "UTC" : "log time"}`;
}

const PART = /([0-9.]+)(ms|µs|us|ns|h|m|s)/g;
const PART_MS: Readonly<Record<string, number>> = {
  h: HOUR_MS,
  m: 60_000,
  s: 1_000,
  ms: 1,
  µs: 0.001,
  us: 0.001,
  ns: 0.000001,
};

/** Parses a Go duration, such as `1m2.5s` or `350ms`, into milliseconds. */
export function readDuration(text: unknown): number | undefined {
  if (typeof text !== "string") return undefined;
  const parts = [...text.matchAll(PART)];
  if (parts.length === 0) return undefined;
  return parts.reduce((sum, [, count, unit = ""]) => sum + Number(count) * (PART_MS[unit] ?? 0), 0);
}
