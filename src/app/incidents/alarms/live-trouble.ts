/** Names the current problem in two words: for the time in which the past is in view. */
import type { Instant } from "../../../core/base/index.ts";
import type { Alarm } from "../../../core/history/alarms/index.ts";
import { healthOf, silenceLimits } from "../../../core/stream/analysis/index.ts";
import { type Session, confirmedTime } from "../../store/index.ts";
import { alarmsText } from "../alarms.text.ts";
import { incidentOf } from "./trouble.ts";

export interface LiveTrouble {
  /** “two leaders”. */
  readonly text: string;
  readonly begin: Instant;
}

export function liveTroubleOf(
  session: Session,
  active: readonly Alarm[],
  isStale: boolean,
): LiveTrouble | undefined {
  const { cluster, pace } = session.journal.observer;
  const at = confirmedTime(session);
  if (isStale) return { text: alarmsText.now.noData, begin: at };
  const { trouble, level } = healthOf(cluster, at, silenceLimits(pace.usualPause).quiet);
  if (trouble !== undefined && (level === "bad" || trouble === "at-risk")) {
    const begin = incidentOf(session, trouble, at)?.begin ?? at;
    return { text: alarmsText.now.troubles[trouble], begin };
  }
  const churn = active.find(({ type }) => type === "churn");
  return churn && { text: alarmsText.now.churn, begin: churn.begin };
}
