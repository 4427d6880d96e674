/**
 * All that the summary reads of the past, as data: the last election, and what else is news. Where a
 * function takes `after` and `now`, “this time” is from just after the one up to the other.
 */
import { type Instant, groupBy } from "#viewer/core/base/index.ts";
import type { Election } from "#workbench/core/history/explain/index.ts";
import {
  type Incident,
  type LOSS_TEXTS,
  LATE_ROLE_MS,
  isJoin,
  isOneChange,
  kindOf,
  type GapChanges,
} from "#workbench/core/history/detect/incidents/index.ts";
import {
  type ClusterNode,
  type HigherTerm,
  isTakingPart,
  leadersOf,
} from "#viewer/core/cluster/index.ts";
import { isGapPassing } from "../incidents/cards/incident-cards.ts";
import { lostWriteCards } from "../incidents/cards/lost-write-cards.ts";
import { sessionElections } from "../slow-motion/index.ts";
import { type AppState, type Session, confirmedTime, sessionHistory } from "../store/index.ts";
import { newestTime } from "../store/votes-in-view.ts";
import { incidentAt } from "../ui/session-history.ts";
import { SHORTEST_READING_MS } from "./reading-time.ts";

/** How a present leader came to lead. Members go by their uuids. */
export interface LastElection {
  readonly winner: string;
  readonly at: Instant;
  /** The win was heard of after a silence, or from a follower, so it may be older than `at`. */
  readonly isHeardLate?: true;
  /** Votes or a log line show the election, and not only a change of role. */
  readonly wasElected: boolean;
  /** If false, the winner was already leading when it came into sight. */
  readonly wasSeen: boolean;
  /** The old leader, if it still claimed to lead then, and no longer does. */
  readonly stillClaimed?: string | undefined;
  /** The old leader, if it is known how it was lost. */
  readonly lost?: {
    readonly uuid: string;
    readonly how: keyof typeof LOSS_TEXTS;
    readonly transferredTo?: string | undefined;
    readonly deposedBy?: HigherTerm;
  };
}

/** Whether the leader gave up its role while it was running and in sight. */
export function hasSteppedDown({ how }: NonNullable<LastElection["lost"]>): boolean {
  return how === "stepped down" || how === "was deposed";
}

/** How the present leader came to lead. It is undefined if the last winner no longer leads. */
export function findLastElection(state: AppState, now: Instant): LastElection | undefined {
  const { session, cluster } = state;
  if (session === undefined) return undefined;

  const leaders = leadersOf(cluster).map(({ uuid }) => uuid);
  const last = findLastWin(session, leaders, newestTime(session, now));
  if (last === undefined || !leaders.includes(last.winner)) return undefined;
  if (sessionHistory(session).silences.before(last.at) === undefined) return last;

  // The win came right after a silence, so leave out how the old leader was lost. A leader that was
  // frozen first reports that it steps down, and only then who was elected long before.
  const { winner, at, wasElected, wasSeen } = last;
  return { winner, at, wasElected, wasSeen, isHeardLate: true };
}

/** The last election that was won by `now`, or a later sighting of a new leader. */
function findLastWin(
  session: Session,
  leaders: readonly string[],
  now: Instant,
): LastElection | undefined {
  const { elections, incidents } = sessionHistory(session);
  const election = elections.findLast(
    ({ winner, to = Infinity }) => winner !== undefined && to <= now,
  );
  const { winner = "", to: at } = election ?? {};

  // While two members lead, only an election that began this overlap, or came during it, counts.
  const overlap = leaders.length > 1 && incidentAt(session, "two-leaders", now);
  if (overlap) {
    if (at === undefined || at < overlap.begin - LATE_ROLE_MS) return undefined;
    return { winner, at, wasElected: true, wasSeen: true };
  }

  // A leader that has only come into sight since then has no election in the history.
  const sighting = findLastSighting(incidents, now);
  if (sighting !== undefined && sighting.at > (at ?? -Infinity)) return sighting;
  if (election === undefined || at === undefined) return undefined;

  const { beganUnseen, hasReturned } = election.leadership ?? {};
  return describeWin(election.incident, winner, at, !beganUnseen && !hasReturned);
}

/** The last leader that ended a time without one, or outlasted an older one. */
function findLastSighting(incidents: readonly Incident[], now: Instant): LastElection | undefined {
  for (let index = incidents.length - 1; index >= 0; index -= 1) {
    const incident = incidents[index];
    if (incident?.end === undefined || incident.end > now) continue;

    if (incident.type === "leaderless" && incident.winner !== undefined) {
      return describeWin(incident, incident.winner, incident.end, false);
    }

    if (incident.type !== "two-leaders" || incident.hasReturned) continue;
    if (incident.isOnlyListed && incident.heardAfter === undefined) continue;
    const { remaining, leaders, begin } = incident;
    if (remaining !== undefined && remaining !== leaders[0]) {
      return describeWin(incident, remaining, begin, false);
    }
  }

  return undefined;
}

/**
 * Describes a win, with what the incident says of the old leader. `wasInSight` says that the winner
 * was seen before it led, which counts because a source that polls often misses the votes.
 */
function describeWin(
  incident: Election["incident"],
  winner: string,
  at: Instant,
  wasInSight: boolean,
): LastElection {
  const logged = incident.explanations?.findLast(
    ({ type, node }) => type === "election" && node === winner,
  );
  const wasElected = logged !== undefined || kindOf(incident).wasElected?.(incident) === true;
  const win = { winner, at, wasElected, wasSeen: wasElected || wasInSight };
  if (logged?.firstSeen || incident.unwatched) return { ...win, isHeardLate: true };

  if (incident.type === "two-leaders") {
    const { leaders, transferredTo } = incident;
    const uuid = leaders.find((each) => each !== winner) ?? "";
    if (transferredTo === winner) {
      return { ...win, lost: { uuid, how: "stepped down", transferredTo } };
    }
    return { ...win, stillClaimed: isOneChange(incident) ? undefined : uuid };
  }

  const lost = incident.type === "election" ? undefined : incident.lost;
  if (lost === undefined || lost.how === "went out of sight") return win;

  // The daemon that reports to us may itself have been away.
  const mayHaveBeenAway =
    incident.type === "leaderless" && incident.isOwnView && lost.uuid === winner && !wasElected;
  return mayHaveBeenAway ? win : { ...win, lost };
}

/** How many rounds of voting have failed in this outage. One has failed once the next has begun. */
export function countFailedRounds(session: Session, now: Instant): number {
  const incident = incidentAt(session, "leaderless", now);
  if (incident?.type !== "leaderless" || incident.rounds < 2) return 0;

  // With the past in view, the count may include rounds that are yet to come.
  const { candidacies, terms = [] } = incident;
  return [...candidacies, ...terms].every(({ at }) => at <= now) ? incident.rounds - 1 : 0;
}

/** How the leader was lost, while nobody leads. */
export function findPresentLoss({ session }: AppState, now: Instant): LastElection["lost"] {
  const incident = session && incidentAt(session, "leaderless", now);
  return incident?.type === "leaderless" ? incident.lost : undefined;
}

export function hasElectionBegun(session: Session, after: Instant, now: Instant): boolean {
  return sessionElections(session).some(({ from }) => from > after && from <= now);
}

interface MemberChange {
  readonly event: string;
  /** The member's name, for a source that gives no uuid. */
  readonly node: string;
  readonly uuid?: string | undefined;
  readonly begin: Instant;
}

/** The members that were `added` or `removed` in this time, oldest first. */
export function findMemberChanges(
  session: Session,
  after: number,
  now: Instant,
): readonly MemberChange[] {
  return sessionHistory(session)
    .incidents.filter((incident) => incident.type === "member-event")
    .filter(({ event }) => event === "added" || event === "removed")
    .filter(({ begin }) => begin > after && begin <= now);
}

/** What had changed in a gap that ended in this time, unless a later election or join is news. */
export function findGapChanges(
  session: Session,
  after: number,
  now: Instant,
): GapChanges | undefined {
  const { incidents, elections } = sessionHistory(session);
  const gap = incidents.findLast(({ type, end = Infinity }) => type === "gap" && end <= now);
  if (gap?.type !== "gap" || gap.end === undefined || gap.end <= after) return undefined;

  const { end, changes } = gap;
  const hasElection = elections.some(({ to = Infinity }) => to > end && to <= now);
  return hasElection || findMemberChanges(session, end, now).length > 0 ? undefined : changes;
}

/** When the cluster changed in a way that makes earlier news old. */
export interface TurningPoints {
  /** A member began to lead. */
  readonly wins: readonly number[];
  /** A member ceased to lead. */
  readonly losses: readonly number[];
  /** A member went down, came back, joined or left. */
  readonly members: readonly number[];
}

export function findTurningPoints(session: Session | undefined): TurningPoints {
  const { incidents = [], leaderships = [] } = session ? sessionHistory(session) : {};
  // After a gap, such as a reload, a leader is seen anew in the term that it had already won.
  const byWin = groupBy(leaderships, ({ uuid, term, begin }) => `${uuid} ${term ?? `at ${begin}`}`);

  return {
    wins: [...byWin.values()].map(([first]) => first.begin),
    losses: leaderships.flatMap(({ end }) => end ?? []),
    members: incidents
      .filter(({ type }) => type === "absence" || type === "member-event")
      .flatMap(({ begin, end }) => [begin, end ?? begin]),
  };
}

/** The term of the last member that began to lead, or 0. */
export function findLastWonTerm(session: Session | undefined, now: Instant): number {
  const leaderships = session ? sessionHistory(session).leaderships : [];
  return leaderships.findLast(({ begin }) => begin <= now)?.term ?? 0;
}

/** Whether a member has gone missing, joined or left in this time, which was news in its turn. */
export function hasMemberNews(session: Session, after: number, now: Instant): boolean {
  return sessionHistory(session).incidents.some(
    ({ type, begin }) =>
      (type === "absence" || type === "member-event") && begin > after && begin <= now,
  );
}

/** When a member that is missing went away. */
export function absentSince({ inferred, changedAt }: ClusterNode): number {
  return inferred.absence?.since ?? changedAt ?? -Infinity;
}

/** Whether a problem has ended in this time, so that its sentence stood until then. */
export function hasProblemEnded(session: Session, after: number, now: Instant): boolean {
  return sessionHistory(session).incidents.some(
    ({ type, end = Infinity }) => type === "problem" && end > after && end <= now,
  );
}

/** The uuids of the last member to come back, if that was in this time, and of those just before it. */
export function findReturnedMembers(
  { session, cluster }: AppState,
  after: number,
  now: Instant,
): readonly string[] {
  const returns = (session ? sessionHistory(session).absences : []).flatMap(
    ({ uuid, end, cutOff }) => (end === undefined || end > now || cutOff ? [] : { uuid, end }),
  );

  const lastAt = returns.reduce((latest, { end }) => Math.max(latest, end), -Infinity);
  if (lastAt <= after) return [];

  const uuids = returns
    .filter(({ end }) => lastAt - end < SHORTEST_READING_MS)
    .map(({ uuid }) => uuid);
  return [...new Set(uuids)].filter((uuid) => {
    const node = cluster.nodes.get(uuid);
    return node !== undefined && isTakingPart(node) === "yes";
  });
}

/** The members that have restarted in this time, each with the term in which it last did. */
export function findRestarts(
  session: Session,
  after: number,
  now: Instant,
): readonly { readonly uuid: string; readonly term: number }[] {
  const terms = new Map<string, number>();
  for (const { uuid, end = Infinity, restart } of sessionHistory(session).absences) {
    if (restart && end > after && end <= now) terms.set(uuid, restart.term);
  }
  return Array.from(terms, ([uuid, term]) => ({ uuid, term }));
}

/** Whether this instant lies in a time of which nothing was heard. */
export function isInGap({ session }: AppState, now: Instant): boolean {
  return session !== undefined && sessionHistory(session).silences.includes(now);
}

/** Whether nothing has happened since the source was opened. */
export function isUneventful(session: Session): boolean {
  const { incidents, from } = sessionHistory(session);
  return from === 0 && incidents.length === 0;
}

/** Whether something has been wrong for `ms`, and still is. */
export function hasTroubleLasted(session: Session, ms: number, now: Instant): boolean {
  const confirmedAt = confirmedTime(session, now);
  return sessionHistory(session).incidents.some((incident) => {
    const { severity } = kindOf(incident);
    // Trouble in the cluster is known to last only up to the last message; a lack of data goes on.
    const lasted = (severity === "blind" ? now : confirmedAt) - incident.begin;
    return incident.end === undefined && severity !== "news" && lasted >= ms;
  });
}

/** Counts the cards that are listed, except those of members that joined without any trouble. */
export function countCards({ session }: AppState): number {
  if (session === undefined) return 0;
  const counted = sessionHistory(session).cards.filter(
    ({ incidents }) => !incidents.some(isJoin) || !incidents.every(isPartOfJoining),
  );
  return counted.length - Number(isGapPassing(session)) + lostWriteCards(session).length;
}

function isPartOfJoining(incident: Incident): boolean {
  return isJoin(incident) || incident.type === "snapshot";
}
