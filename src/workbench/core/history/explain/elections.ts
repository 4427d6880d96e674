/**
 * The elections of a history: those that began a leadership, and those that nobody won.
 *
 * For example, the leader a crashes at 10 s, b becomes a candidate at 12 s, and wins at 13 s. The
 * detectors supply a `leaderless` incident from 10 to 13 s, and b's leadership from 13 s.
 * 1. `outcomesOf` pairs the two, because the incident ends with that leadership.
 * 2. `explainedLoss` asks the rules how a was lost: it went inactive.
 * 3. `beginningOf` dates the election from that loss, so it lasts from 10 to 13 s.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import {
  type Explanation,
  type Origin,
  REACTION_MS,
  originTraits,
} from "#viewer/core/protocol/index.ts";
import {
  type Incident,
  LATE_ROLE_MS,
  type LeaderLoss,
  type LeaderlessIncident,
  type Leadership,
  beginsElection,
  hasOutlived,
} from "../detect/incidents/index.ts";
import type { Silences } from "../detect/tracks/silences.ts";
import { explainedLoss } from "./causes.ts";
import type { Rules } from "./rules/table.ts";
import {
  type ElectionIncident,
  type PartitionSubject,
  VOTING_MS,
  countBefore,
  isFinding,
  leaderLossOf,
} from "./subjects.ts";

export interface ElectionSources {
  readonly origin: Origin | undefined;
  readonly leaderships: readonly Leadership[];
  readonly explanations: readonly Explanation[];
  readonly silences?: Silences;
}

export interface Election {
  /** The incident that tells it, with its candidacies and rounds if those were seen. */
  readonly incident: ElectionIncident;
  /** When the leader was lost, or the first candidate stood. */
  readonly from: Instant;
  /** When the members' roles first showed it. A partition may have begun it long before. */
  readonly shownAt: number;
  /** Whether `from` is the very time of the cause, so that nothing earlier belongs to the election. */
  readonly isFromCause: boolean;
  /** Absent while the election goes on. */
  readonly to: Instant | undefined;
  /** The end of the election before this one, unless this one continues it. */
  readonly after: number;
  readonly winner: string | undefined;
  readonly leadership: Leadership | undefined;
  /** How the leader before it was lost. */
  readonly lost: LeaderLoss | undefined;
  /** The partitions during it. */
  readonly partitions: readonly PartitionSubject[];
  /** Who voted for the winner, if the source says that beside its messages. */
  readonly voters: readonly string[] | undefined;
}

/** False if a new leader only came into sight, so that nothing is known of its election. */
export function wasWatched({ incident, leadership }: Election): boolean {
  if (incident.type !== "leader-change" || leadership === undefined) return true;
  return (
    incident.wasStateless === true ||
    incident.candidacies.some(({ uuid }) => uuid === leadership.uuid) ||
    wasElected(leadership, undefined)
  );
}

type Outcome = Pick<Election, "incident" | "to" | "winner" | "leadership">;

/**
 * Lists the elections, the oldest first. It also returns the incidents, with the causes that
 * the rules have added. Incidents and partitions must be sorted by their beginnings.
 */
export function electionsOf(
  observed: readonly Incident[],
  partitions: readonly PartitionSubject[],
  evidence: ElectionSources,
  rules: Rules,
): { readonly elections: readonly Election[]; readonly incidents: readonly Incident[] } {
  const leaderships = evidence.leaderships.toSorted((a, b) => a.begin - b.begin);
  const incidents = observed.map((incident) =>
    rules.byLeaderships.reduce((each, rule) => rule(each, leaderships), incident),
  );

  const voters = new Map(
    evidence.explanations
      .filter(({ type, term }) => type === "election" && term !== undefined)
      .map((each) => [`${each.term} ${each.node}`, each.voters]),
  );

  // The times without a majority, as findings and as incidents, may explain a leader's loss.
  const lacks = incidents.filter(
    (each) => isFinding(each, "no-majority") && each.problem.effect === "no-writes",
  );

  // Logs say themselves why a leader stepped down.
  const shortages = originTraits(evidence.origin).isLogs
    ? []
    : incidents.filter(({ type }) => type === "quorum-lost");
  const hasMergedViews = evidence.origin?.witnesses !== undefined;

  const withExplainedLoss = (seen: Incident): Incident => {
    if (seen.type !== "leaderless") return seen;
    const before = leadershipBefore(seen.begin, leaderships);
    if (before === undefined) return seen;
    const known = { before, partitions, lacks, shortages, hasMergedViews };
    return withLoss(seen, explainedLoss(seen, known, rules.lossWithoutElection));
  };

  const outcomes = outcomesOf(leaderships, incidents, rules, evidence.silences);
  const amended = new Map<Incident, Incident>();

  const elections = outcomes.map((outcome, index, all): Election => {
    const { to, leadership, incident: seen } = outcome;
    const before = leadershipBefore(seen.begin, leaderships);

    const during = partitions.slice(
      Math.max(0, countBefore(partitions, before?.begin ?? 0) - 1),
      countBefore(partitions, (to ?? Infinity) + REACTION_MS),
    );

    const known = before && { before, partitions: during, lacks, shortages, hasMergedViews };
    const lost = known ? explainedLoss(seen, known, rules.lossBeforeElection) : leaderLossOf(seen);
    const after = endBefore(all, index, lost?.at);
    const incident = withLoss(seen, lost, all[index - 1]?.to);
    amended.set(seen, incident);
    const { isFromCause, from, shownAt } = beginningOf(outcome, lost, before, evidence.origin);

    return {
      incident,
      to,
      winner: outcome.winner,
      leadership,
      lost,
      isFromCause,
      from,
      shownAt,
      after,
      partitions: during,
      voters: voters.get(`${leadership?.term} ${leadership?.uuid}`),
    };
  });

  return {
    elections,
    incidents: [
      ...incidents,
      ...[...amended.keys()].filter((each) => each.type !== amended.get(each)?.type),
    ]
      // An outage in which nobody has stood yet is no election.
      .map((each) => amended.get(each) ?? withExplainedLoss(each))
      .toSorted((a, b) => a.begin - b.begin),
  };
}

/** When an election began. `before` is the previous leadership, and `lost` says how that ended. */
function beginningOf(
  { incident: seen, leadership }: Outcome,
  lost: LeaderLoss | undefined,
  before: Leadership | undefined,
  origin: Origin | undefined,
): Pick<Election, "isFromCause" | "from" | "shownAt"> {
  const isExact =
    lost !== undefined &&
    (!seen.beganUnseen || lost.how === "was cut off" || lost.how === "went inactive");
  const hasFallenSilent = lost?.how === "fell silent" && before?.demotion === "silent";
  const isFromCause = hasFallenSilent || (isExact && beginsElection(lost, origin));
  const lostAt =
    lost?.askedAt ?? lost?.at ?? (seen.type === "leaderless" ? seen.begin : before?.end);
  const firstCandidacyAt =
    ("candidacies" in seen ? seen.candidacies[0]?.at : undefined) ?? Infinity;
  const seenEnd = leadership?.beganUnseen ? undefined : before?.end;
  const endedAt = seen.type === "leaderless" ? seen.lost?.at : seenEnd;

  return {
    isFromCause,
    from: instant(
      Math.min(seen.begin, lostAt ?? Infinity, isFromCause ? Infinity : firstCandidacyAt),
    ),
    shownAt: Math.min(seen.begin, endedAt ?? Infinity, firstCandidacyAt),
  };
}

/**
 * Pairs each leadership that was won with the incident that ended in it, and adds the other
 * elections.
 */
function outcomesOf(
  leaderships: readonly Leadership[],
  incidents: readonly Incident[],
  rules: Rules,
  silences: Silences | undefined,
): readonly Outcome[] {
  const byWin = new Map<string, ElectionIncident>();
  for (const each of incidents) {
    if (each.type === "two-leaders") {
      for (const uuid of each.leaders) byWin.set(`${each.begin} ${uuid}`, each);
    }
  }

  const voted = incidents
    .filter(
      (each) =>
        each.type === "leaderless" || each.type === "leader-change" || each.type === "election",
    )
    .filter((each) => each.type !== "leaderless" || !rules.noElection.some((rule) => rule(each)));
  for (const each of voted) byWin.set(`${each.end} ${each.winner}`, each);

  const won = leaderships.flatMap((leadership): readonly Outcome[] => {
    const { uuid: winner, begin: to } = leadership;
    const win: ElectionIncident = { type: "win", begin: to, end: to, winner };
    const incident = byWin.get(`${to} ${winner}`) ?? silences?.withBounds(win) ?? win;
    const isWon =
      incident.type === "leader-change" ||
      wasElected(leadership, incident.type === "leaderless" ? incident : undefined);
    return isWon ? [{ incident, to, winner, leadership }] : [];
  });

  const ends = new Set(won.map(({ to }) => to));
  const others = voted.flatMap((incident): readonly Outcome[] => {
    const { begin, end: to, winner } = incident;
    // If a time without a leader ended with one, it had an election only if a candidacy began
    // within it. Otherwise the leader was just out of sight for a moment.
    const hadVotes =
      incident.type !== "leaderless" ||
      incident.candidacies.some(({ at }) => !winner || at >= begin);
    if (ends.has(to) || !hadVotes) return [];

    ends.add(to);
    return [
      {
        incident,
        to,
        winner: incident.type === "leaderless" ? undefined : winner,
        leadership: undefined,
      },
    ];
  });

  return [...won, ...others].toSorted((a, b) => (a.to ?? Infinity) - (b.to ?? Infinity));
}

/**
 * The end of the last election that this one doesn't continue. It continues those that nobody won
 * since its leader was lost, or just before its win: a time without a leader also ends when the old
 * leader is reconnected, and a node that wins right after that may have asked for its votes before.
 */
function endBefore(all: readonly Outcome[], index: number, lostAt = Infinity): number {
  const { to = Infinity, winner } = all[index] ?? {};
  const since = winner === undefined ? Infinity : Math.min(lostAt, to - VOTING_MS);
  let last = index - 1;
  while (all[last]?.winner === undefined && (all[last]?.to ?? -Infinity) >= since) last -= 1;
  return all[last]?.to ?? -Infinity;
}

/** Whether a leadership began with an election, and not just with the leader coming into sight. */
function wasElected(
  { uuid, beganUnseen, hasReturned }: Leadership,
  incident: LeaderlessIncident | undefined,
): boolean {
  if (incident?.candidacies.some((candidacy) => candidacy.uuid === uuid) === true) return true;
  if (hasReturned === true) return false;
  // A mere moment without a leader shows only the order in which the reports came.
  const wasLeaderless = incident && (incident.end ?? Infinity) - incident.begin > LATE_ROLE_MS;
  return beganUnseen !== true || wasLeaderless === true;
}

/**
 * The leadership of the last winner before this instant, from its very beginning. It may have been
 * interrupted, and an older leader may have come back in between.
 */
function leadershipBefore(at: Instant, leaderships: readonly Leadership[]): Leadership | undefined {
  const end = countBefore(leaderships, at);
  let index = end - 1;
  while (index > 0 && leaderships[index]?.hasReturned) index -= 1;
  const won = leaderships[index];
  const last = leaderships.slice(index, end).findLast(({ uuid }) => uuid === won?.uuid);
  return won && last && { ...last, begin: won.begin };
}

/** A leader that is cut off leads nobody, so the time without one begins with the cut. */
function withLoss(
  incident: ElectionIncident,
  lost: LeaderLoss | undefined,
  lastEnd = -Infinity,
): ElectionIncident {
  if (lost === undefined || incident.type === "election" || incident.lost === lost) return incident;
  if (incident.type === "win" && lost.lastCallAt !== undefined) {
    // One list replaced the leader, and its calls have since shown how long there was none.
    const votes = { candidacies: [], rounds: 0, votesAsked: 0, votesAnswered: 0 };
    return { ...incident, ...votes, type: "leaderless", begin: lost.lastCallAt, lost };
  }
  if (incident.type !== "leaderless" || lost.at === undefined) {
    const isLate = incident.type === "leaderless" && lost.isLate;
    return { ...incident, lost, ...(isLate && { beganUnseen: true }) };
  }
  if (lost.at < lastEnd) return { ...incident, lost, beganUnseen: true };

  const { beganUnseen: _, isOwnView, ...rest } = incident;
  return {
    ...rest,
    ...(isOwnView && !hasOutlived(incident.exporter, lost) && { isOwnView }),
    lost,
    candidacies: incident.candidacies.filter(
      ({ at }) => lost.isLate ?? at >= (lost.at ?? 0) - VOTING_MS,
    ),
    begin: instant(Math.min(lost.at, incident.begin)),
    ...(lost.isLate && { beganUnseen: true }),
  };
}
