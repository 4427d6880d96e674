/** All that the alarms and the header read of the past. */
import type { Instant } from "#viewer/core/base/index.ts";
import { isReported } from "#workbench/core/history/explain/index.ts";
import type { Incident } from "#workbench/core/history/detect/incidents/index.ts";
import type { WorstTrouble } from "#workbench/core/stream/analysis/index.ts";
import { type Session, sessionHistory } from "../../store/index.ts";
import { incidentAt } from "../../ui/session-history.ts";

/**
 * Returns the incidents that may raise an alarm. A lost or endangered quorum is left out if a
 * problem in the same card explains it, so that one cause raises one alarm.
 */
export function alarmingIncidents(session: Session): readonly Incident[] {
  const { incidents, cards } = sessionHistory(session);
  const explained = new Set(
    cards.flatMap((card) => (card.isFirstCard || isReported(card.cause) ? card.incidents : [])),
  );
  return incidents.filter((each) => !explained.has(each) || !each.type.startsWith("quorum"));
}

/** When the trouble that lasts at `at` began. */
export function troubleBegin(session: Session, trouble: WorstTrouble, at: Instant): Instant {
  return incidentAt(session, trouble, at)?.begin ?? at;
}

type LeaderLoss = Extract<Incident, { type: "leaderless" }>["lost"];

/** How the last leader was lost, if nobody leads at `at`. */
export function leaderLoss(session: Session, at: Instant): LeaderLoss {
  const incident = incidentAt(session, "leaderless", at);
  return incident?.type === "leaderless" ? incident.lost : undefined;
}
