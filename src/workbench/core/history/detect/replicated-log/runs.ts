/**
 * Operations on logs that are kept as runs: ranges of entries with the same term. All of them rest
 * on the rule that terms never fall along a log.
 */
import { type TermRun, overlay, within } from "../../../stream/replicated-log/index.ts";

export type Runs = readonly TermRun[];

/** The most terms that are kept of one log; the oldest are dropped first. */
export const TERMS_LIMIT = 32;

export function runOf(first: number, last: number, term: number | undefined): Runs {
  return term && first > 0 && first <= last ? [{ first, last, term }] : [];
}

/** Joins two known parts of one log. An entry between two of one term gets that term too. */
export function mergeRuns(known: Runs, shown: Runs): Runs {
  const isKnown = ({ first, last, term }: TermRun): boolean =>
    known.some((run) => run.term === term && run.first <= first && run.last >= last);
  const news = shown.find((run) => !isKnown(run));
  if (news === undefined) return known;

  // A fast path for the usual case, in which only the last run has grown.
  const end = known.at(-1);
  if (news === shown.at(-1) && news.term === end?.term && news.first >= end.first) {
    return known.toSpliced(-1, 1, { first: end.first, last: news.last, term: end.term });
  }

  const all: TermRun[] = [];
  for (const run of known.length === 0 ? shown : overlay(known, shown)) {
    const before = all.at(-1);
    if (before?.term !== run.term) {
      all.push(run);
    } else {
      all[all.length - 1] = { first: before.first, last: run.last, term: run.term };
    }
  }

  return all.slice(-TERMS_LIMIT);
}

/** The entries of `runs` that can't be in a log that has `others`. */
export function conflictingRuns(runs: Runs, others: Runs): Runs {
  const found: TermRun[] = [];
  for (const { first, last, term } of runs) {
    const other = others.find((run) => run.term > term || (run.term < term && run.last >= first));
    if (other) {
      found.push(...runOf(other.term < term ? first : Math.max(first, other.first), last, term));
    }
  }
  return found;
}

/** The index up to which two logs are equal, since both have entries of one term there or later. */
export function agreedIndex(one: Runs, other: Runs): number {
  let index = 0;
  for (const a of one) {
    for (const b of other) if (a.term === b.term) index = Math.min(a.last, b.last);
  }
  return index;
}

/** Reads `raft.logTerms`, such as `41:3 47:5`. */
export function parseLogTerms(text: string | undefined, lastIndex: number): Runs {
  const starts = text?.split(" ").map((pair) => pair.split(":").map(Number)) ?? [];
  const runs = starts.map(([first = 0, term = 0], n) => ({
    first,
    last: (starts[n + 1]?.[0] ?? Infinity) - 1,
    term,
  }));

  const isSorted = runs.every(
    (run, n) => run.first <= run.last && run.term > (runs[n - 1]?.term ?? 0),
  );
  return isSorted ? within(runs, 1, lastIndex) : [];
}
