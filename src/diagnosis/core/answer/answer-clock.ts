/** Formats the times in an answer. A recording may lack its start time, and a log its time zone. */
import { withoutYear, writeLogTime } from "../logs/index.ts";

export interface AnswerClock {
  /** An ISO time for JSON. Undefined if the time of day is unknown. */
  readonly iso: (at: number) => string | undefined;
  /** Formats as “09:14:52.031”, with the date if the source spans several days. */
  readonly exact: (at: number) => string;
  /** Formats as “09:14:52”. */
  readonly time: (at: number) => string;
  /** Formats as “09:18:00 UTC on 2026-03-10”. */
  readonly dated: (at: number) => string;
  /** “UTC”; undefined if it is not known. */
  readonly zone: string | undefined;
}

const DAY_LETTERS = "2026-03-10 ".length;
/** The range of Unix times with four-digit years. A recording may claim a time outside it. */
const YEARS = { from: -62_167_219_200_000, to: 253_402_300_800_000 };

/** `start` is the Unix time of the source's time 0. The source lasts from `from` to `to`. */
export function clockOf(
  start: number | undefined,
  from: number,
  to: number,
  origin?: { readonly zoneAssumed?: true; readonly yearAssumed?: true },
): AnswerClock {
  const hasZone = origin?.zoneAssumed !== true;
  const known = (date: string): string => (origin?.yearAssumed ? withoutYear(date) : date);

  /** Formats as “2026-03-10 09:14:52.031”. */
  const stamp = (at: number): string | undefined => {
    const time = Math.round((start ?? Number.NaN) + at);
    if (!(time >= YEARS.from && time < YEARS.to)) return undefined;
    const milliseconds = `${time - Math.floor(time / 1_000) * 1_000}`.padStart(3, "0");
    return `${writeLogTime(time)}.${milliseconds}`;
  };

  const iso = (at: number): string | undefined => stamp(at)?.replace(" ", "T").concat("Z");
  const isOneDay = iso(from)?.slice(0, 10) === iso(to)?.slice(0, 10);

  const write = (at: number, digits: number): string => {
    const whole = stamp(at);
    if (whole === undefined) return `${(at / 1_000).toFixed(digits === 8 ? 1 : 3)} s`;
    return known(whole.slice(isOneDay ? DAY_LETTERS : 0, DAY_LETTERS + digits));
  };

  return {
    iso,
    exact: (at) => write(at, 12),
    time: (at) => write(at, 8),
    dated(at) {
      const [date = "", time] = iso(at)?.split("T") ?? [];
      if (time === undefined) return `${write(at, 8)}; the recording has no time of day`;
      const day = known(date);
      const second = time.slice(0, 8);
      // Lines that have no date are put in 1970.
      if (!hasZone && date.startsWith("1970-")) return `${second} (date unknown)`;
      return hasZone ? `${second} UTC on ${day}` : `${second} on ${day} (time zone unknown)`;
    },
    zone: hasZone && iso(to) !== undefined ? "UTC" : undefined,
  };
}
