/** Writes instants as the viewer wants them: as time of day, or since the source began. */
import { type Instant, memoizeWeak } from "#viewer/core/base/index.ts";
import { formatElapsed, formatTimeOfDay, zoneName } from "./format.text.ts";
import type { AppState } from "./app-store.ts";

export interface FormatInstant {
  /** Writes an instant, such as “14:31:49.8” with one decimal. By default it has no decimals. */
  (at: Instant, decimals?: 0 | 1 | 3): string;
  /** The label beside the time: “UTC+1”, or “since start” where no time of day is known. */
  readonly zone: string;
  /** The milliseconds to add to an instant to get the written time of day, if one is written. */
  dayShiftAt(at: Instant): number | undefined;
}

/**
 * Returns the function that writes instants. It is the same one for the same session and format, so
 * this can serve as a selector.
 */
export function instantFormat({ session, timeFormat }: FormatChoice): FormatInstant {
  return formatsOf(session ?? NO_SESSION, session)[timeFormat];
}

type FormatChoice = Pick<AppState, "session" | "timeFormat">;
const NO_SESSION = {};
const formatsOf = memoizeWeak((_key: object, session: AppState["session"]) => ({
  local: createFormat({ session, timeFormat: "local" }),
  utc: createFormat({ session, timeFormat: "utc" }),
  elapsed: createFormat({ session, timeFormat: "elapsed" }),
}));

function createFormat({ session, timeFormat }: FormatChoice): FormatInstant {
  const unixTimeOf = (at: Instant): number | undefined => {
    if (timeFormat === "elapsed") return undefined;
    // Followed logs without a time zone are shown by their own timestamps, not by our clock.
    const start = session?.name.type === "live" && isAsWritten() && session.problems?.clockStart;
    return start ? Math.round(start + at) : session?.unixTimeAt?.(at);
  };

  // Times without a zone are shown as they were written. A source says so in its first message.
  const isAsWritten = (): boolean =>
    session?.journal.streamState.cluster.origin?.zoneAssumed === true;
  const isUtc = (): boolean => timeFormat === "utc" || isAsWritten();

  const write = (at: Instant, decimals: 0 | 1 | 3 = 0): string => {
    const unixTime = unixTimeOf(at);
    return unixTime === undefined
      ? formatElapsed(at, decimals)
      : formatTimeOfDay(unixTime, isUtc(), decimals);
  };

  const dayShiftAt = (at: Instant): number | undefined => {
    const unixTime = unixTimeOf(at);
    if (unixTime === undefined) return undefined;
    const zoneMs = isUtc() ? 0 : new Date(unixTime).getTimezoneOffset() * 60_000;
    return unixTime - at - zoneMs;
  };

  return Object.defineProperties(write, {
    // This is a getter, because a recording's time is known only once its header has been read.
    zone: {
      get(): string {
        const unixTime = session === undefined ? undefined : unixTimeOf(session.liveTime());
        return zoneName(unixTime, isUtc(), isAsWritten());
      },
    },
    dayShiftAt: { value: dayShiftAt },
  }) as FormatInstant;
}
