/** The groups of a history as cards: their words depend on how fresh the source is. */
import { type Instant, instant } from "../../../core/base/index.ts";
import { wasSplitOff } from "../../../core/stream/splits/index.ts";
import {
  type GroupContext,
  type IncidentGroup,
  type IncidentStep,
  type NameOfUuid,
  groupSentence,
  groupSteps,
  groupTitle,
  isProblem,
  kindOf,
  titleSince,
} from "../../../core/history/incidents/index.ts";
import { QUIET_LOGS_MS, isFromLogs, silenceLimits } from "../../../core/stream/analysis/index.ts";
import { type Session, confirmedTime, testFaultAt } from "../../store/index.ts";
import { mayBeCausedByTest, sessionHistory, sharedHistory } from "../../ui/session-history.ts";

export interface IncidentCard extends IncidentGroup {
  readonly key: string;
  /** “No leader for 3.7 s”. */
  readonly title: string;
  /** While the title is true: since when. The outage may have begun with another step. */
  readonly since: Instant | undefined;
}

/** Oldest first. A history has thousands of groups: ask only for those that are shown. */
export function incidentCards(
  session: Session,
  nameOf: NameOfUuid,
  groups: readonly IncidentGroup[] = sessionHistory(session).groups,
): readonly IncidentCard[] {
  const known = contextOf(session, nameOf);
  // A lost connection is known without messages.
  const live = { now: session.liveTime(), nameOf };
  return groups.map((group) => {
    const isBlind = group.incidents.some((incident) => kindOf(incident).severity === "blind");
    return {
      ...group,
      key: `${group.begin}`,
      title: groupTitle(group, isBlind ? live : known),
      since: group.end === undefined ? titleSince(group, known.now) : undefined,
    };
  });
}

/** The first card covers all reported problems that last, and comes before the other cards. */
export function isFirstCard({ incidents, end }: IncidentGroup): boolean {
  return end === undefined && incidents.some(isProblem);
}

/** The card of an incident that begins at `at`, or the newest that lasted then. */
export function cardAt<Card extends IncidentGroup>(
  cards: readonly Card[],
  at: Instant,
): Card | undefined {
  return (
    cards.findLast(({ begin }) => begin === at) ??
    cards.findLast(({ incidents }) =>
      incidents.some((one) => isProblem(one) && one.begin === at),
    ) ??
    cards.findLast(({ begin, end }) => begin <= at && (end === undefined || at <= end)) ??
    cards.findLast(({ incidents }) => incidents.some(({ begin }) => begin === at))
  );
}

/** What happened and why, in a sentence or two. */
export function cardSentence(session: Session, card: IncidentCard, nameOf: NameOfUuid): string {
  const fault = card.incidents.some(mayBeCausedByTest)
    ? testFaultAt(session, card.begin)
    : undefined;
  const cause = fault?.cause ?? "";
  const sentence = groupSentence(card, { ...contextOf(session, nameOf), isByTest: cause !== "" });
  return `${cause} ${sentence}`.trim();
}

/** The timed lines of the open card. The last one may say how it is now, if that is known. */
export function cardSteps(
  session: Session,
  card: IncidentCard,
  nameOf: NameOfUuid,
): readonly IncidentStep[] {
  const steps = groupSteps(card, nameOf);
  return isSilent(session) ? steps.filter(({ at }) => at !== undefined) : steps;
}

function contextOf(session: Session, nameOf: NameOfUuid): GroupContext {
  return {
    now: lastKnownTime(session),
    isSilent: isSilent(session),
    nameOf,
    wasSplitOff: (uuid, at) =>
      session.findings?.detectors.splits.wasSplitOff(uuid, at) === true ||
      wasSplitOff(session.fullEventLog, session.journal.observer.cluster, uuid, at),
    lossesOf: sharedHistory(session).losses.count,
  };
}

function isSilent(session: Session): boolean {
  // The clock goes on between two readings.
  const now = session.liveTime();
  return confirmedTime(session, now) < now;
}

/**
 * Until when what lasts is counted: while a source is silent, up to the end of its usual pause. The
 * last message itself would be earlier than what the title has said by then.
 */
function lastKnownTime(session: Session): Instant {
  const { cluster, pace } = session.journal.observer;
  const quiet = isFromLogs(cluster) ? QUIET_LOGS_MS : silenceLimits(pace.usualPause).quiet;
  return instant(Math.min(session.liveTime(), confirmedTime(session) + quiet));
}
