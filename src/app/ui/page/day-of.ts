/** The date of an instant, in a source that lasts for days: a time alone would be ambiguous. */
import type { Instant } from "../../../core/base/index.ts";
import type { FormatInstant, Session } from "../../store/index.ts";

/** “01-05 ”; empty where all times are of one day, or none is known. */
export function dayOf(format: FormatInstant, at: Instant, session: Session | undefined): string {
  const shift = format.dayShiftAt(at);
  if (shift === undefined || session === undefined) return "";
  const day = (then: number): string => new Date(then + shift).toISOString().slice(5, 10);
  return day(0) === day(session.liveTime()) ? "" : `${day(at)} `;
}
