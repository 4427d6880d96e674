/** Sorts a source's problems into the rows of the timeline, one at a time in each. */
import { firstIndexWhere, entryOf } from "../../base/index.ts";
import { stopsWrites, worstFirst } from "../../stream/analysis/index.ts";
import type { Problem } from "../../stream/protocol/index.ts";

/** A time in which this problem is the worst of its row. Those of a row are sorted. */
export interface ProblemRange {
  readonly begin: number;
  /** Infinity while it lasts. */
  readonly end: number;
  readonly problem: Problem;
}

export interface TimelineProblems {
  /** By their beginnings. Their times are instants. */
  readonly list: readonly Problem[];
  /** By uuid. */
  readonly ofMembers: ReadonlyMap<string, readonly ProblemRange[]>;
  /** The whole cluster's problems: those during which it doesn't work, and the others. */
  readonly outages: readonly ProblemRange[];
  readonly risks: readonly ProblemRange[];
}

/** A problem without a duration, such as a restore, is given this one. */
const MOMENT_MS = 1;

export function timelineProblemsOf(list: readonly Problem[]): TimelineProblems {
  const byMember = new Map<string, Problem[]>();
  for (const problem of list) {
    for (const uuid of problem.members) entryOf(byMember, uuid, () => []).push(problem);
  }
  const ofCluster = list.filter(({ members }) => members.length === 0);
  return {
    list,
    ofMembers: new Map([...byMember].map(([uuid, own]) => [uuid, rangesOf(own)])),
    outages: rangesOf(ofCluster.filter(stopsWrites)),
    risks: rangesOf(ofCluster.filter((problem) => !stopsWrites(problem))),
  };
}

export const NO_PROBLEMS = timelineProblemsOf([]);

function endOf({ from, until = Infinity }: Problem): number {
  return Math.max(until, from + MOMENT_MS);
}

/** Cuts time at every beginning and end, and lets the problems take the pieces, the worst first. */
function rangesOf(problems: readonly Problem[]): readonly ProblemRange[] {
  const cuts = [...new Set(problems.flatMap((each) => [each.from, endOf(each)]))];
  cuts.sort((a, b) => a - b);
  const pieceAt = (at: number) => firstIndexWhere(0, cuts.length, (i) => (cuts[i] ?? 0) >= at);
  const owners = cuts.map((): Problem | undefined => undefined);
  // Leads past the pieces that are taken, so that many long problems don't each visit them all.
  const skips = cuts.map((_, piece) => piece);
  const freeFrom = (first: number): number => {
    let piece = first;
    for (let next = skips[piece]; next !== undefined && next !== piece; next = skips[piece]) {
      const further = skips[next] ?? next;
      skips[piece] = further;
      piece = further;
    }
    return piece;
  };
  // A moment hides nothing, and would be hidden by anything.
  const lasts = ({ from, until }: Problem): number => Number(from !== until);
  for (const problem of worstFirst(problems).toSorted((a, b) => lasts(a) - lasts(b))) {
    const last = pieceAt(endOf(problem));
    for (let piece = freeFrom(pieceAt(problem.from)); piece < last; piece = freeFrom(piece)) {
      owners[piece] = problem;
      skips[piece] = piece + 1;
    }
  }
  const ranges: ProblemRange[] = [];
  for (const [piece, problem] of owners.entries()) {
    if (problem === undefined) continue;
    const before = owners[piece - 1] === problem ? ranges.pop() : undefined;
    ranges.push({ begin: before?.begin ?? cuts[piece] ?? 0, end: cuts[piece + 1] ?? 0, problem });
  }
  return ranges;
}

/** The index of the first range that ends after the instant. */
export function firstRangeAfter(ranges: readonly ProblemRange[], at: number): number {
  return firstIndexWhere(0, ranges.length, (index) => (ranges[index]?.end ?? 0) > at);
}

/** Those that last at the instant, hidden by a worse one or not; the worst first. */
export function problemsAt({ list }: TimelineProblems, at: number): readonly Problem[] {
  return worstFirst(list.filter((each) => each.from <= at && at < endOf(each)));
}
