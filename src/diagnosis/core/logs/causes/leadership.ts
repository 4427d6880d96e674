/** Finds the problems that show in who led: two at once, many in a row, terms that start again. */
import { during, mapSome } from "../../../../core/base/index.ts";
import { type ProblemFinding, churnRuns } from "../../../../core/problems/index.ts";
import { NOTICED_MS, STARTING_MS, CLOCK_ERROR_MS, NOTICE_MS, QUIET_MS } from "../read/times.ts";
import type { CauseKind, LogLeadership, TimedSign } from "../history/log-history.ts";
import { lacksLines } from "../read/unread-lines.ts";
import { type Lookup, unlessLasting } from "../history/lookup.ts";
import { evidenceOf } from "./evidence.ts";
import { between } from "../history/fact-index.ts";

/** Somebody wanted these changes, or the leader's process ended: that is told by itself. */
const HANDOVERS: ReadonlySet<CauseKind | undefined> = new Set([
  "transfer",
  "shutdown",
  "stopped",
  "cluster-started",
  "removed",
]);

/** `causes`: the problems of single members. `outages`: the times without a majority. */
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

/** A deposed leader that hasn't noticed yet has an older term, and soon steps down. */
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
      until: unlessLasting(until),
      count: 2,
      confidence: isSameTerm ? "proven" : "probable",
      evidence: winsOf([rival, leadership], lookup).flatMap((win) => evidenceOf([win], lookup)),
    };
  });
}

/** Members that start with data, and yet in an earlier term. */
function restores(lookup: Lookup, forced: readonly ProblemFinding[]): readonly ProblemFinding[] {
  return lookup.leaderships.flatMap((leadership, index): ProblemFinding | [] => {
    const before = lookup.leaderships[index - 1];
    if (before?.until === undefined || before.until > leadership.from || leadership.isResumed)
      return [];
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

/** Rule 11: a handover, a shutdown, a restart or a removal is history, not instability. */
function isHandoverOrStop(
  { leader, from }: LogLeadership,
  next: LogLeadership,
  lookup: Lookup,
): boolean {
  const own = between(lookup.history.elections, from + 1, next.from + 1);
  return (
    own.some(({ cause }) => HANDOVERS.has(cause)) ||
    lookup.statusAt(leader.name, next.from)?.life === "down" ||
    lookup.next(`start ${leader.name}`, from + STARTING_MS) < next.from
  );
}

function churns(
  lookup: Lookup,
  causes: readonly ProblemFinding[],
  outages: readonly ProblemFinding[],
): readonly ProblemFinding[] {
  const absences = causes.filter(({ effect }) => effect === "no-vote");
  // Rule 8: an election that belongs to a listed absence, of the leader or a majority, is explained.
  const isExplained = (
    { leader, from, until }: LogLeadership,
    { from: wonAt }: LogLeadership,
  ): boolean => {
    const lostAt = Math.min(until ?? wonAt, wonAt);
    const near = during(absences, lostAt, wonAt + NOTICE_MS).filter((each) => each.from > from);
    // A leader that is back as soon as it is replaced has only stalled, which is how churn looks.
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
    )
      return false;
    return !isHandoverOrStop(before, leadership, lookup) && !isExplained(before, leadership);
  });
  return churnRuns(changes, ({ from }) => from).map((run) => {
    const from = run[0]?.from ?? 0;
    const lastAt = run.at(-1)?.from ?? 0;
    // A cause coincides with most of the changes.
    const middle = run[Math.floor((run.length - 1) / 2)]?.from ?? from;
    const near = during(causes, middle - NOTICE_MS, middle + NOTICE_MS);
    const cuts = near.filter(({ times }) => times !== undefined);
    const behind =
      cuts.length > 0 ? cuts : near.filter(({ kind, detail }) => kind === "slow-disk" && !detail);
    const first = lookup.leadershipsBefore(from)[0]?.leader;
    return {
      kind: "churn",
      members: [],
      others: [...new Set(behind.flatMap(({ members }) => members))],
      detail: cuts.length > 0 ? "cuts" : undefined,
      lostLeader: run.every(({ leader }) => leader === first) ? first?.name : undefined,
      from,
      until: lookup.now >= lastAt + QUIET_MS ? lastAt : undefined,
      count: run.length,
      amount: run.filter((won) => lookup.leadershipsBefore(won.from)[0]?.leader !== won.leader)
        .length,
      forMs: lastAt - from,
      // A missing line may tell of a handover.
      confidence: lacksLines(lookup.history, from, lastAt) ? "probable" : "proven",
      evidence: evidenceOf(winsOf(run, lookup), lookup),
    };
  });
}
