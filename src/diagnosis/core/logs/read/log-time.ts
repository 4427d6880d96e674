/** The times of log lines, their zones, and durations. */
import { DAY_MS, HOUR_MS } from "./times.ts";

export interface LogTime {
  /** Unix time in milliseconds. Without a time zone it is read as UTC. */
  readonly at: number;
  /** How exact it is, in milliseconds. */
  readonly precisionMs: number;
  readonly hasZone: boolean;
  /** What the line leaves open: its year, whether `1/5` is in January, or when its host booted. */
  readonly lacks?: "year" | "order" | "boot";
}

/** Lines without a time are put at the beginning of 1970. */
export function isUndated(at: number): boolean {
  return at < DAY_MS;
}

const MONTHS = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/** Most times are on the day of the one before, and a `Date` is slow. */
let lastDay = { number: 0, text: "1970-01-01" };

/** “2026-03-10 09:14:52”, in UTC. */
export function writeLogTime(at: number): string {
  const number = Math.floor(at / DAY_MS);
  if (number !== lastDay.number)
    // oxlint-disable-next-line no-restricted-globals -- it only computes, and reads no clock
    lastDay = { number, text: new Date(number * DAY_MS).toISOString().slice(0, -14) };
  return `${lastDay.text} ${clockTime(at - number * DAY_MS)}`;
}

/** Makes “Mar 10 09:14:52” of “2026-03-10 09:14:52”, and “Mar 10” of the day alone. */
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

/** No two time zones are further apart. */
export const ZONE_LIMIT_MS = 26 * HOUR_MS;
const ZONE_STEP_MS = HOUR_MS / 4;

/** The nearest difference that two time zones can have. */
export function nearestZone(ms: number): number {
  return Math.round(ms / ZONE_STEP_MS) * ZONE_STEP_MS || 0;
}

/** The first offset from UTC that is written behind a time of day, in milliseconds. */
export function offsetIn(text: string): number | undefined {
  const found = /:\d\d:\d\d[.,\d]{0,10} ?(?:Z|([+-])([01]\d):?([0-5]\d))/.exec(text);
  if (found === null) return undefined;
  const [, sign, hours = 0, minutes = 0] = found;
  return (sign === "-" ? -60_000 : 60_000) * (60 * Number(hours) + Number(minutes));
}

/** `10:00:08 UTC`; `10:00:08 log time` if the log gave no zone. */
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

/** A duration as Go writes it: `1m2.5s`, `350ms`. */
export function readDuration(text: unknown): number | undefined {
  if (typeof text !== "string") return undefined;
  const parts = [...text.matchAll(PART)];
  if (parts.length === 0) return undefined;
  return parts.reduce((sum, [, count, unit = ""]) => sum + Number(count) * (PART_MS[unit] ?? 0), 0);
}
