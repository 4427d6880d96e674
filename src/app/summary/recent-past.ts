/** All that the summary reads of the past, as data: the last election, and what else is news. */
import { type Instant, groupBy } from "../../core/base/index.ts";
import {
  type Incident,
  type LOSS_TEXTS,
  LATE_ROLE_MS,
  isOneChange,
  kindOf,
} from "../../core/history/incidents/index.ts";
import { leadersOf } from "../../core/stream/cluster/index.ts";
import { latestElection, sessionElections } from "../slow-motion/index.ts";
import { type AppState, type Session, confirmedTime } from "../store/index.ts";
import { incidentAt, sessionHistory } from "../ui/session-history.ts";

/** How a present leader came to lead. Members go by their uuids. */
export interface LastElection {
  readonly winner: string;
  readonly at: Instant;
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
  };
}

export function lastElection(state: AppState, now: Instant): LastElection | undefined {
  const { session, cluster } = state;
  if (session === undefined) return undefined;
  const leaders = leadersOf(cluster).map(({ uuid }) => uuid);
  const overlap = leaders.length > 1 && incidentAt(session, "two-leaders", now);
  if (overlap) {
    const { winner = "", to: at } = latestElection(state) ?? {};
    if (at === undefined || at < overlap.begin - LATE_ROLE_MS) return undefined;
    return leaders.includes(winner) ? { winner, at, wasElected: true, wasSeen: true } : undefined;
  }
  const { incidents, leaderships } = sessionHistory(session);
  const last = incidents.findLast(
    (one) => winnerOf(one) !== undefined && (one.end ?? Infinity) <= now,
  );
  const [winner] = leaders;
  if (last?.end === undefined || winner === undefined || winner !== winnerOf(last))
    return undefined;
  const isLogged = last.explanations?.some(
    ({ type, node }) => type === "election" && node === winner,
  );
  const wasElected = isLogged === true || kindOf(last).wasElected?.(last) === true;
  // The change also counts as seen without any votes, if the node was seen before it led. A source
  // that polls often misses the votes.
  const led = leaderships.findLast(({ uuid, begin }) => uuid === winner && begin <= now);
  const wasSeen = wasElected || (led?.beganUnseen !== true && led?.hasReturned !== true);
  const election = { winner, at: last.end, wasElected, wasSeen };
  if (last.type === "two-leaders") {
    const at = last.elected?.uuid === winner ? last.elected.at : last.begin;
    const {
      leaders: [uuid = ""],
      transferredTo,
    } = last;
    if (transferredTo === winner)
      return { ...election, at, lost: { uuid, how: "stepped down", transferredTo } };
    return { ...election, at, stillClaimed: isOneChange(last) ? undefined : uuid };
  }
  const lost = last.type === "leaderless" || last.type === "leader-change" ? last.lost : undefined;
  if (lost === undefined || lost.how === "went out of sight") return election;
  // The daemon that reports to us may itself have been away.
  if (last.type === "leaderless" && last.isOwnView && lost.uuid === winner && !wasElected)
    return election;
  return { ...election, lost };
}

function winnerOf(incident: Incident): string | undefined {
  if (incident.type !== "two-leaders") return "winner" in incident ? incident.winner : undefined;
  return incident.remaining === incident.leaders[0] || incident.hasReturned
    ? undefined
    : incident.remaining;
}

/** How many rounds of voting have failed in this outage. One has failed once the next has begun. */
export function failedRounds(session: Session, now: Instant): number {
  const incident = incidentAt(session, "leaderless", now);
  if (incident?.type !== "leaderless" || incident.rounds < 2) return 0;
  // With the past in view, the count may include rounds that are yet to come.
  const { candidacies, terms = [] } = incident;
  return [...candidacies, ...terms].every(({ at }) => at <= now) ? incident.rounds - 1 : 0;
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
export function memberChanges(
  session: Session,
  after: number,
  now: Instant,
): readonly MemberChange[] {
  return sessionHistory(session)
    .incidents.filter((incident) => incident.type === "member-event")
    .filter(({ event }) => event === "added" || event === "removed")
    .filter(({ begin }) => begin > after && begin <= now);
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

export function turningPoints(session: Session | undefined): TurningPoints {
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

/** Whether nothing has happened since the source was opened. */
export function isUneventful(session: Session): boolean {
  const { incidents, from } = sessionHistory(session);
  return from === 0 && incidents.length === 0;
}

/** Whether something is still wrong after `ms`. */
export function hasTroubleLasted(session: Session, ms: number, now: Instant): boolean {
  const confirmedAt = confirmedTime(session, now);
  return sessionHistory(session).incidents.some((incident) => {
    const { severity } = kindOf(incident);
    const lasted = (severity === "blind" ? now : confirmedAt) - incident.begin;
    return incident.end === undefined && severity !== "news" && lasted >= ms;
  });
}

export function countCards({ session }: AppState): number {
  return session === undefined ? 0 : sessionHistory(session).cards.length;
}
