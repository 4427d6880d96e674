/**
 * The terms of a log's entries, as sorted runs. The term of an entry between two runs is unknown.
 *
 * This is run-length encoding: the terms 1, 1, 1, 3 are two runs, entries 1 to 3 and entry 4.
 */
import { firstIndexWhere } from "#viewer/core/base/index.ts";

/** Adjacent entries of one term. */
export interface TermRun {
  readonly first: number;
  readonly last: number;
  readonly term: number;
}

/** The most runs that are kept, because each change copies them all. The oldest are dropped. */
const RUNS_LIMIT = 300;

export function termInRuns(runs: readonly TermRun[], index: number): number | undefined {
  const run = runs[firstIndexWhere(0, runs.length, (at) => (runs[at]?.last ?? 0) >= index)];
  return run !== undefined && run.first <= index ? run.term : undefined;
}

/** The parts of the runs that lie between the indexes `from` and `to`, inclusive. */
export function within(runs: readonly TermRun[], from: number, to: number): readonly TermRun[] {
  const found: TermRun[] = [];
  for (const run of runs) {
    const first = Math.max(from, run.first);
    const last = Math.min(to, run.last);
    if (first <= last) {
      found.push(first === run.first && last === run.last ? run : { first, last, term: run.term });
    }
  }
  return found;
}

/** Combines two lists of runs. Where both have an entry, the term in `top` wins. */
export function overlay(bottom: readonly TermRun[], top: readonly TermRun[]): readonly TermRun[] {
  const all: TermRun[] = [];
  let next = 1;
  for (const run of top) {
    if (run.first > next) all.push(...within(bottom, next, run.first - 1));
    all.push(run);
    next = run.last + 1;
  }
  return joined([...all, ...within(bottom, next, Infinity)]).slice(-RUNS_LIMIT);
}

/** Joins adjacent runs of the same term into one. */
export function joined(runs: readonly TermRun[]): readonly TermRun[] {
  const all: TermRun[] = [];
  for (const run of runs) {
    const before = all.at(-1);
    if (before?.term !== run.term || before.last + 1 !== run.first) {
      all.push(run);
    } else {
      all[all.length - 1] = { first: before.first, last: run.last, term: run.term };
    }
  }

  return all;
}
