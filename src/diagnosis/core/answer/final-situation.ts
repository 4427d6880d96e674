/** The situation at the end of a report, with what only the past can add: since when it holds. */
import {
  type Situation,
  causesFirst,
  isOfAbsentMember,
} from "#workbench/core/stream/analysis/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { CLOCK_ERROR_MS, hasWonAlone } from "../logs/index.ts";
import type { Report } from "./report.ts";

interface Beginning {
  /** When the state began, as far as the source shows. */
  readonly since: number | undefined;
  /** For a time without a leader: it began at `since`, and no earlier. */
  readonly isSeen?: boolean;
}

export interface FinalSituation extends Omit<Situation, "leaders">, Beginning {
  readonly report: Report;
  /** The leaders' names. */
  readonly leaders: readonly string[];
  /** The ongoing problems, causes before their effects. */
  readonly ongoing: readonly Problem[];
  /** The problems of members without a vote, then of absent ones. Empty if commits are slow. */
  readonly losses: readonly (readonly Problem[])[];
}

export function finalSituationOf(report: Report): FinalSituation {
  const { situation, nameOf } = report;
  const leaders = situation.leaders.map(({ uuid }) => nameOf(uuid));
  const ongoing = causesFirst(situation.ongoing);
  const losses = lossesAmong(ongoing, situation);
  return { ...situation, ...beginningOf(report, leaders), report, leaders, ongoing, losses };
}

/** Whether nothing is wrong, but no majority was seen to answer the leader. That is not "Healthy". */
export function lacksOnlyMajority({ situation, majorityAdvice }: Report): boolean {
  return situation.state === "healthy" && majorityAdvice !== undefined;
}

/** An unreachable member may matter as much as one that is down, so both are named. */
function lossesAmong(
  ongoing: readonly Problem[],
  { mainProblem, causes, cluster }: Situation,
): FinalSituation["losses"] {
  if (mainProblem?.kind === "no-commit") return [];
  return [
    causes.filter(({ effect }) => effect === "no-vote"),
    ongoing.filter((each) => each.effect !== "no-vote" && isOfAbsentMember(each, cluster)),
  ];
}

function beginningOf(report: Report, leaders: readonly string[]): Beginning {
  const { state, mainProblem, ongoing, out } = report.situation;
  if (state === "no-leader") return outageIn(report);
  if (state === "unknown") return { since: unknownSince(report) };
  if (state === "degraded") return { since: mainProblem?.from ?? out[0]?.changedAt };

  if (state === "no-writes") {
    const lost = ongoing.filter(({ effect }) => effect === "no-vote").map(({ from }) => from);
    return { since: mainProblem?.from ?? latest(lost) ?? report.leaders.at(-1)?.until };
  }

  const leadership = leadershipOf(report, leaders);
  if (state === "split") return { since: leadership?.from };

  // The cluster has been healthy only since its last problem ended.
  const ends = report.problems.flatMap(({ until }) => until ?? []);
  return { since: leadership && latest([leadership.from, ...ends]) };
}

function outageIn(report: Report): Beginning {
  const { since, isSeen = false } = leaderLossIn(report);
  // One loss has one time: the members may have complained before they timed out.
  const { leaderlessMembers: own } = report;
  if (
    own &&
    own.since < own.lostAt &&
    Math.abs((since ?? 0) - own.lostAt) < CLOCK_ERROR_MS &&
    !isSeen
  ) {
    return { since: own.since, isSeen };
  }

  // A timeout gives only the latest time at which the leader was lost.
  const isLate = ({ members, beganUnseen, from }: Problem): boolean =>
    beganUnseen === true && from >= (since ?? 0) && members[0] === report.leaders.at(-1)?.name;
  return { since, isSeen: isSeen && !(report.isOfLogs && report.situation.ongoing.some(isLate)) };
}

/** Since when the cluster has had no leader. Unless `isSeen`, the outage may have begun earlier. */
function leaderLossIn({ leaders, cluster, elections, situation, logs }: Report): Beginning {
  const { outageClock } = situation;
  if (outageClock) return { since: outageClock.begin, isSeen: outageClock.isExact };

  const last = leaders.toSorted((a, b) => (a.until ?? Infinity) - (b.until ?? Infinity)).at(-1);
  // A leader that was announced later has interrupted the outage, though no line shows its win.
  const announced = logs?.namedLeaders.findLast(
    ({ how, name, at }) => how === "announced" && name !== last?.name && at > (last?.until ?? at),
  );
  if (announced !== undefined) return { since: elections.find(({ at }) => at > announced.at)?.at };

  if (last?.until !== undefined && last.mayHaveLedOn !== true) {
    return { since: last.until, isSeen: last.endedUnseen !== true };
  }

  const since = cluster.leaderlessSince ?? (last === undefined ? elections[0]?.at : undefined);
  return { since, isSeen: last !== undefined && last.until === undefined };
}

/** Since when no leader has been known. A mere doubt has no beginning. */
function unknownSince({
  cluster,
  situation,
  leaderlessMembers,
  leaders,
}: Report): number | undefined {
  if (cluster.origin?.inconclusive || situation.doubt?.isOfLeader || situation.leaders.length > 0) {
    return undefined;
  }
  if (leaderlessMembers !== undefined) return leaderlessMembers.since;
  const last = leaders.at(-1);
  return situation.confinedViewer || last?.mayHaveLedOn ? undefined : last?.until;
}

/** The newest ongoing leadership of the current leaders. */
export function leadershipOf(
  report: Report,
  leaders: readonly string[],
): Report["leaders"][number] | undefined {
  return report.leaders.findLast(
    ({ name, until }) => until === undefined && leaders.includes(name),
  );
}

/**
 * Whether the cluster has only one member, so that there are no other logs or peers to ask about.
 */
export function hasOneMember({ cluster: { counts, nodes }, logs }: Report): boolean {
  if (nodes.size !== 1) return false;
  return (
    counts.listed > 0 || (logs !== undefined && (logs.areAllMembersKnown || hasWonAlone(logs)))
  );
}

function latest(times: readonly number[]): number | undefined {
  return times.toSorted((a, b) => a - b).at(-1);
}
