/** Finds problems in the sequence of leaders: split brain, churn, and terms that start again. */
import { during, mapSome } from "#viewer/core/base/index.ts";
import { type ProblemFinding, churnRuns } from "#workbench/core/problems/index.ts";
import { NOTICED_MS, STARTING_MS, CLOCK_ERROR_MS, NOTICE_MS, QUIET_MS } from "../read/times.ts";
import type { CauseKind, LogLeadership, TimedSign } from "../history/log-history.ts";
import { lacksLines } from "../read/unread-lines.ts";
import { type Lookup, unlessOngoing } from "../history/lookup.ts";
import { evidenceOf } from "./evidence.ts";
import { between } from "../history/fact-index.ts";

/** Causes of elections that don't count as churn: planned changes, and a leader that stopped. */
const HANDOVERS: ReadonlySet<CauseKind | undefined> = new Set([
  "transfer",
  "shutdown",
  "stopped",
  "cluster-started",
  "removed",
]);

/** The least time in which several servers are restarted, one after the other. */
const ROLLING_RESTART_MS = 30_000;

/** `causes` are the problems of single members, and `outages` the times without a majority. */
export function findInLeaderships(
  lookup: Lookup,
  causes: readonly ProblemFinding[],
  outages: readonly ProblemFinding[],
): readonly ProblemFinding[] {
  const forced = causes.filter(({ kind }) => kind === "forced-cluster");
  return [
    ...splits(lookup, forced),
    ...restores(lookup, forced),
    ...churns(lookup, causes, outages),
  ];
}

function winsOf(leaderships: readonly LogLeadership[], lookup: Lookup): readonly TimedSign[] {
  return mapSome(leaderships, ({ leader, from }) => {
    const near = between(lookup.signs("leads"), from - CLOCK_ERROR_MS, from + CLOCK_ERROR_MS);
    return near.find(({ by }) => by === leader.name);
  });
}

/**
 * Finds two leaders at once. A short overlap in different terms is normal, because a deposed leader
 * takes a moment to notice.
 */
function splits(lookup: Lookup, forced: readonly ProblemFinding[]): readonly ProblemFinding[] {
  return lookup.leaderships.flatMap((leadership, index): ProblemFinding | [] => {
    const { leader, term, from } = leadership;
    const rival = lookup.leaderships
      .slice(Math.max(0, index - 2), index)
      .findLast((other) => other.leader !== leader && (other.until ?? Infinity) > from);
    if (rival === undefined) return [];

    const until = Math.min(leadership.until ?? Infinity, rival.until ?? Infinity);
    const isSameTerm = term !== undefined && term === rival.term;
    if (!isSameTerm && until < Infinity && until - from <= NOTICED_MS) return [];

    const sides = [rival.leader.name, leader.name].toSorted();
    const cause = forced.findLast(
      (one) => one.from <= from && sides.includes(one.members[0] ?? ""),
    );

    return {
      kind: "split-brain",
      others: cause?.members ?? [],
      members: sides,
      from,
      until: unlessOngoing(until),
      count: 2,
      confidence: isSameTerm ? "proven" : "probable",
      evidence: winsOf([rival, leadership], lookup).flatMap((win) => evidenceOf([win], lookup)),
    };
  });
}

/** Finds restores from a backup: members start with data, but the term has not gone up. */
function restores(lookup: Lookup, forced: readonly ProblemFinding[]): readonly ProblemFinding[] {
  return lookup.leaderships.flatMap((leadership, index): ProblemFinding | [] => {
    const before = lookup.leaderships[index - 1];
    if (before?.until === undefined || before.until > leadership.from || leadership.isResumed) {
      return [];
    }

    if ((leadership.term ?? Infinity) > (before.term ?? -1)) return [];
    const own = between(lookup.signs("restored"), before.until, leadership.from);
    const from = own.at(-1)?.at;
    const isForced = forced.some((one) => one.from > before.from && one.from < leadership.from);
    if (from === undefined || isForced) return [];

    const evidence = [own, winsOf([leadership], lookup)].flatMap((signs) =>
      evidenceOf(signs, lookup).slice(0, 1),
    );

    return {
      kind: "restored",
      members: [],
      from,
      until: from,
      count: own.length,
      confidence: "probable",
      detail: "terms",
      evidence,
    };
  });
}

/**
 * Rule 11: whether the leader changed because of a handover, a shutdown, a restart or a removal.
 * Such a change is not instability.
 */
function isHandoverOrStop(
  { leader, from }: LogLeadership,
  next: LogLeadership,
  lookup: Lookup,
): boolean {
  const own = between(lookup.history.elections, from + 1, next.from + 1);
  return (
    own.some((election) => HANDOVERS.has((election.earlierLoss ?? election).cause)) ||
    lookup.statusAt(leader.name, next.from)?.life === "down" ||
    lookup.next(`start ${leader.name}`, from + STARTING_MS) < next.from
  );
}

/** The leader that won all these elections, if the logs could have shown another winner (rule 1). */
function reelectedIn(run: readonly LogLeadership[], lookup: Lookup): string | undefined {
  if (lookup.history.leadersFrom === "own wins") return undefined;
  const first = lookup.leadershipsBefore(run[0]?.from ?? 0)[0]?.leader;
  return run.every(({ leader }) => leader === first) ? first?.name : undefined;
}

/**
 * Rule 11: whether a rolling restart fits these changes, in logs that wouldn't show one. It costs
 * each member the lead at most once, and restarting several servers takes a while.
 */
function mayBePlanned(run: readonly LogLeadership[], lookup: Lookup): boolean {
  if (lookup.history.leadersFrom !== "announcements") return false;

  const lastedMs = (run.at(-1)?.from ?? 0) - (run[0]?.from ?? 0);
  if (lastedMs < ROLLING_RESTART_MS) return false;

  const losers = new Set(run.map(({ from }) => lookup.leadershipsBefore(from)[0]?.leader));
  return losers.size === run.length;
}

function churns(
  lookup: Lookup,
  causes: readonly ProblemFinding[],
  outages: readonly ProblemFinding[],
): readonly ProblemFinding[] {
  const absences = causes.filter(({ effect }) => effect === "no-vote");
  // Rule 8: an election is not churn if a known loss of the leader or the majority explains it.
  const isExplained = (
    { leader, from, until }: LogLeadership,
    { from: wonAt }: LogLeadership,
  ): boolean => {
    const lostAt = Math.min(until ?? wonAt, wonAt);
    const near = during(absences, lostAt, wonAt + NOTICE_MS).filter((each) => each.from > from);
    // A leader that returns right after being replaced has only stalled, which does count as churn.
    const staysAway = ({ members, until: back = Infinity }: ProblemFinding): boolean =>
      members.includes(leader.name) && back > wonAt + NOTICE_MS;
    return near.some(staysAway) || (near.length > 0 && during(outages, lostAt, wonAt).length > 0);
  };

  const changes = lookup.leaderships.filter((leadership, index) => {
    const before = lookup.leaderships[index - 1];
    if (
      before === undefined ||
      leadership.isResumed ||
      (leadership.term ?? Infinity) <= (before.term ?? -1)
    ) {
      return false;
    }
    return !isHandoverOrStop(before, leadership, lookup) && !isExplained(before, leadership);
  });

  const runs = churnRuns(changes, ({ from }) => from).filter((run) => !mayBePlanned(run, lookup));
  return runs.map((run) => {
    const from = run[0]?.from ?? 0;
    const lastAt = run.at(-1)?.from ?? 0;

    // A cause must overlap most of the leader changes, so look around the middle one.
    const middle = run[Math.floor((run.length - 1) / 2)]?.from ?? from;
    const near = during(causes, middle - NOTICE_MS, middle + NOTICE_MS);
    const cuts = near.filter(({ times }) => times !== undefined);
    const behind =
      cuts.length > 0 ? cuts : near.filter(({ kind, detail }) => kind === "slow-disk" && !detail);

    return {
      kind: "churn",
      members: [],
      others: [...new Set(behind.flatMap(({ members }) => members))],
      detail: cuts.length > 0 ? "cuts" : undefined,
      lostLeader: reelectedIn(run, lookup),
      from,
      until: lookup.now >= lastAt + QUIET_MS ? lastAt : undefined,
      count: run.length,
      amount: run.filter((won) => lookup.leadershipsBefore(won.from)[0]?.leader !== won.leader)
        .length,
      forMs: lastAt - from,
      // If lines are missing, some of these changes may have been planned handovers.
      confidence: lacksLines(lookup.history, from, lastAt) ? "probable" : "proven",
      evidence: evidenceOf(winsOf(run, lookup), lookup),
    };
  });
}
