/** Proposes a title for a shared time range: an incident in that range, or else who leads. */
import { separateGaps } from "#workbench/core/history/explain/index.ts";
import { type NameOfUuid, handoverText } from "#workbench/core/history/detect/incidents/index.ts";
import { type IncidentCard, incidentCards } from "../incidents/cards/incident-cards.ts";
import { nodeLabel } from "../ui/controls/index.ts";
import { type Session, type AppState, sessionHistory } from "../store/index.ts";
import { featuredCard } from "./featured-incident.ts";
import type { TimeRange, TimeRangeName } from "./time-range.ts";
import { sessionTitle } from "../store/session-title.ts";
import { leadershipSentence, describeHealth } from "../ui/status/index.ts";
import { lossText } from "../store/loss.text.ts";

/** Returns the proposed title. `state` is the app's state at the instant that the image shows. */
export function proposedTitle(
  state: AppState,
  session: Session,
  name: TimeRangeName,
  timeRange: TimeRange,
): string {
  if (name === "all") return sessionTitle(session);
  const nameOf = (uuid: string): string => nodeLabel(state.tableCluster, uuid);
  const cards = incidentCards(session, nameOf, separateGaps(sessionHistory(session).cards));
  return (
    incidentTitle(timeRange, cards, nameOf) ??
    leadershipSentence(describeHealth(state, state.session?.playheadTime() ?? timeRange.to))
  );
}

/**
 * Names the main incident of a time range, as in “node-4 went down: no leader for 3.7 s”. Undefined
 * if the range has none.
 */
export function incidentTitle(
  { from, to }: TimeRange,
  cards: readonly IncidentCard[],
  nameOf: NameOfUuid,
): string | undefined {
  const within = cards.filter(({ begin, end = Infinity }) => begin <= to && end >= from);
  const card = featuredCard(within);
  const [lost] =
    card?.incidents.flatMap((each) => (each.type === "leaderless" && each.lost) || []) ?? [];
  if (card === undefined || lost === undefined) return card?.title;

  const { uuid, transferredTo } = lost;
  if (transferredTo !== undefined) {
    return handoverText(nameOf(uuid), nameOf(transferredTo));
  }

  // Lowercasing is safe, because an outage's title never begins with a node's name.
  const title = card.title.charAt(0).toLowerCase() + card.title.slice(1);
  return `${nameOf(uuid)} ${lossText(lost)}: ${title}`;
}
