/** The incidents as the panel shows them: one card for one outage. */
import { type Instant, instant } from "../../../core/base/index.ts";
import {
  type GroupContext,
  type Incident,
  type IncidentGroup,
  type IncidentStep,
  LossCounter,
  type NameOfUuid,
  groupIncidents,
  groupSentence,
  groupSteps,
  groupTitle,
  titleSince,
  isHandover,
} from "../../../core/history/incidents/index.ts";
import { QUIET_LOGS_MS, isFromLogs, silenceLimits } from "../../../core/stream/analysis/index.ts";
import type { Timeline } from "../../../core/stream/timeline/index.ts";
import { electionSentence, logIncidentsOf } from "../../logs/opened/index.ts";
import { type Session, confirmedTime } from "../../store/index.ts";
import { sessionIncidents } from "../session-incidents.ts";
import type { IncidentCard } from "./incident-card.ts";
import { withElections } from "./log-cards.ts";
import { proofSteps, ruleCards } from "./rule-cards.ts";

export type { IncidentCard };

/** Oldest first. */
export function incidentCards(session: Session, nameOf: NameOfUuid): readonly IncidentCard[] {
  const known = { now: lastKnownTime(session), isSilent: isSilent(session), nameOf };
  // That there is no connection is known without messages.
  const live = { now: session.liveTime(), nameOf };
  const explained = logIncidentsOf(session);
  const cards = groupsOf(session.fullTimeline, sessionIncidents(session).list).map((group) => ({
    key: `${group.begin}`,
    begin: group.begin,
    end: group.end,
    title: groupTitle(group, group.incidents[0]?.type === "gap" ? live : known),
    since: group.end === undefined ? titleSince(group, known.now) : undefined,
    group,
  }));
  const all = withElections(cards, explained);
  const broken = ruleCards(session);
  return broken.length === 0 ? all : [...all, ...broken].toSorted((a, b) => a.begin - b.begin);
}

/** The card of an incident that begins at `at`, or the newest that lasted then. */
export function cardAt(cards: readonly IncidentCard[], at: Instant): IncidentCard | undefined {
  return (
    cards.findLast(({ begin }) => begin === at) ??
    cards.findLast(({ begin, end }) => begin <= at && (end === undefined || at <= end)) ??
    cards.findLast(({ group }) => group.incidents.some(({ begin }) => begin === at))
  );
}

/** What happened and why, in a sentence or two. */
export function cardSentence(session: Session, card: IncidentCard, nameOf: NameOfUuid): string {
  const { fullTimeline } = session;
  if (card.violation !== undefined) return card.violation.sentence;
  if (card.election !== undefined) return electionSentence(card.election, card.lastElection);
  const lossesOf: GroupContext["lossesOf"] = (uuid, since, until) =>
    messageLosses(fullTimeline, uuid, since, until);
  const now = lastKnownTime(session);
  return groupSentence(card.group, { now, isSilent: isSilent(session), nameOf, lossesOf });
}

/** The timed lines of the open card. The last one may say how it is now, if that is known. */
export function cardSteps(
  session: Session,
  { group, election, violation }: IncidentCard,
  nameOf: NameOfUuid,
): readonly IncidentStep[] {
  if (violation !== undefined) return proofSteps(violation, nameOf);
  if (election !== undefined && group.incidents.length === 0) return election.steps;
  const steps = groupSteps(group, nameOf);
  return isSilent(session) ? steps.filter(({ at }) => at !== undefined) : steps;
}

function isSilent(session: Session): boolean {
  // The clock goes on between two readings.
  const now = session.liveTime();
  return confirmedTime(session, now) < now;
}

/** Nobody led, two did, or there was no majority. A node that is down alone is no outage. */
export function isOutage({ group }: IncidentCard): boolean {
  const isMild = ({ type }: Incident): boolean => type === "quorum-at-risk" || type === "flapping";
  return !isHandover(group) && !group.incidents.every(isMild);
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

interface Grouped {
  readonly incidents: readonly Incident[];
  readonly groups: readonly IncidentGroup[];
}

const grouped = new WeakMap<Timeline, Grouped>();

/** The same groups again while no incident has changed. */
function groupsOf(timeline: Timeline, incidents: readonly Incident[]): readonly IncidentGroup[] {
  const last = grouped.get(timeline);
  const isSame =
    last?.incidents.length === incidents.length &&
    last.incidents.every((incident, index) => incident === incidents[index]);
  if (isSame) return last.groups;
  const groups = groupIncidents(incidents);
  grouped.set(timeline, { incidents, groups });
  return groups;
}

interface CountedLosses {
  readonly cuts: number;
  readonly counters: Map<string, LossCounter>;
}

const losses = new WeakMap<Timeline, CountedLosses>();

/** Each message is counted once, when it has arrived. */
function messageLosses(timeline: Timeline, uuid: string, since: Instant, until: Instant) {
  const { cuts } = timeline;
  let counted = losses.get(timeline);
  if (counted?.cuts !== cuts) counted = { cuts, counters: new Map() };
  losses.set(timeline, counted);
  const key = `${since} ${uuid}`;
  const known = counted.counters.get(key);
  // Of messages that are forgotten nobody can say how many were lost.
  if (known === undefined && since < timeline.from) return { total: 0, lost: 0 };
  const counter = known ?? new LossCounter(timeline, uuid, since);
  counted.counters.set(key, counter);
  counter.catchUp(until);
  return counter;
}
