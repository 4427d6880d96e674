/**
 * Assigns a source's problems to the rows of the timeline. Where problems overlap in a row, the
 * worst one is shown.
 */
import { firstIndexWhere, entryOf } from "#viewer/core/base/index.ts";
import { stopsWrites, worstFirst } from "../../stream/analysis/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";

/** A time in which this problem is the worst in its row. The ranges of a row are sorted by time. */
export interface ProblemRange {
  readonly begin: number;
  /** The end of the range; Infinity while the problem lasts. */
  readonly end: number;
  readonly problem: Problem;
}

export interface TimelineProblems {
  /** All problems, sorted by their beginning. Their times are instants of the source. */
  readonly list: readonly Problem[];
  /** The ranges of each member's problems, by uuid. */
  readonly ofMembers: ReadonlyMap<string, readonly ProblemRange[]>;
  /** The problems of the whole cluster. `outages` stop writes, and `risks` don't. */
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

/**
 * Returns the ranges in which each problem is the worst. It cuts time into pieces at every
 * beginning and end, and lets the problems take the free pieces, the worst first.
 */
function rangesOf(problems: readonly Problem[]): readonly ProblemRange[] {
  const cuts = [...new Set(problems.flatMap((each) => [each.from, endOf(each)]))];
  cuts.sort((a, b) => a - b);
  const pieceAt = (at: number) => firstIndexWhere(0, cuts.length, (i) => (cuts[i] ?? 0) >= at);
  const owners = cuts.map((): Problem | undefined => undefined);

  // For each piece, a pointer towards the next free one. It saves many long problems from each
  // visiting all the pieces that are taken.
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

  // Problems without a duration choose first. They hide almost nothing, and any other problem would
  // hide them.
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

/**
 * Returns the problems that last at an instant, worst first, including those that a worse one hides
 * on the timeline.
 */
export function problemsAt({ list }: TimelineProblems, at: number): readonly Problem[] {
  return worstFirst(list.filter((each) => each.from <= at && at < endOf(each)));
}
