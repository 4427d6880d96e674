/**
 * Keeps the log of each term's leader. A leader's log only grows, so messages may show its parts in
 * any order.
 */
import { type TermRun, within } from "../../../stream/replicated-log/index.ts";
import { type Runs, TERMS_LIMIT, mergeRuns, runOf } from "./runs.ts";

export class LeaderLogs {
  /** Each leader's log, by term. The run of the leader's own term ends at `Infinity`. */
  readonly #byTerm = new Map<number, Runs>();

  of(term: number | undefined, first: number, last: number): Runs {
    return within(this.#byTerm.get(term ?? 0) ?? [], first, last);
  }

  add(term: number, shown: Runs): void {
    // Ignore runs that no leader can have: terms that fall, or that are above the leader's own.
    if (shown.some((run, n) => run.term > (shown[n + 1]?.term ?? term))) return;
    const own = shown.find((run) => run.term === term);
    const runs = shown
      .filter((run) => run.term < term)
      .concat(runOf(own?.first ?? 0, Infinity, term));
    this.#byTerm.set(term, mergeRuns(this.#byTerm.get(term) ?? [], runs));
    if (this.#byTerm.size > TERMS_LIMIT) this.#byTerm.delete(Math.min(...this.#byTerm.keys()));
  }

  /** Notes that all of this leader's entries after `index` are of its own term. */
  beginsAfter(term: number, index: number): void {
    this.add(term, runOf(index + 1, Infinity, term));
  }

  /**
   * Translates the terms under which pfsd stores entries into the terms in which they were
   * appended. pfsd labels an entry with the term in which it was received. So this follows each
   * label to that term's leader, and on to the leader that appended the entry. Entries that can't
   * be traced are left out.
   */
  original(labels: Runs): Runs {
    const found: TermRun[] = [];
    for (const { first, last, term } of labels) {
      for (const run of this.of(term, first, last)) {
        if (run.term === term) {
          found.push(run);
        } else {
          found.push(...this.original([run]));
        }
      }
    }

    return found;
  }
}
