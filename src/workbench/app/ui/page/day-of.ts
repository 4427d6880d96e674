/** Adds a date to timestamps when a session spans days, where a time alone would be ambiguous. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { FormatInstant, Session } from "../../store/index.ts";

const DAY_MS = 86_400_000;

/** Returns month and day, as “01-05 ”, or "" if the session has only one day or no known date. */
export function dayOf(format: FormatInstant, at: Instant, session: Session | undefined): string {
  const shift = format.dayShiftAt(at);
  if (shift === undefined || session === undefined) return "";
  const day = (then: number): number => Math.floor((then + shift) / DAY_MS);
  if (day(0) === day(session.liveTime())) return "";
  return `${new Date(at + shift).toISOString().slice(5, 10)} `;
}
