/** The log of each term's leader. It only grows, so messages may show it in any order. */
import { type TermRun, within } from "../../stream/replicated-log/index.ts";
import { type Runs, TERMS_LIMIT, mergeRuns, runOf } from "./runs.ts";

export class LeaderLogs {
  /** The run of the leader's own term has no end. */
  readonly #byTerm = new Map<number, Runs>();

  of(term: number | undefined, first: number, last: number): Runs {
    return within(this.#byTerm.get(term ?? 0) ?? [], first, last);
  }

  add(term: number, shown: Runs): void {
    // No leader has such a log.
    if (shown.some((run, n) => run.term > (shown[n + 1]?.term ?? term))) return;
    const own = shown.find((run) => run.term === term);
    const runs = shown
      .filter((run) => run.term < term)
      .concat(runOf(own?.first ?? 0, Infinity, term));
    this.#byTerm.set(term, mergeRuns(this.#byTerm.get(term) ?? [], runs));
    if (this.#byTerm.size > TERMS_LIMIT) this.#byTerm.delete(Math.min(...this.#byTerm.keys()));
  }

  /** The leader's entries after this index are its own. */
  beginsAfter(term: number, index: number): void {
    this.add(term, runOf(index + 1, Infinity, term));
  }

  /**
   * pfsd labels an entry with the term in which it was received. This follows each label to that
   * term's leader, and on to the one that appended the entry. What can't be followed is left out.
   */
  original(labels: Runs): Runs {
    const found: TermRun[] = [];
    for (const { first, last, term } of labels)
      for (const run of this.of(term, first, last))
        if (run.term === term) found.push(run);
        else found.push(...this.original([run]));
    return found;
  }
}
