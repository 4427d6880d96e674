/** The last few runs that were replaced by others, and can be opened again. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Run } from "#classroom/core/simulation/index.ts";
import type { SavedRun } from "#workbench/app/store/index.ts";
import { instantOf, simulatedTimeOf } from "./simulation-time.ts";

const SAVED_RUN_LIMIT = 10;

export class ReplacedRuns {
  /** Newest first. */
  list: readonly (SavedRun & { readonly run: Run })[] = [];
  #ids = 0;

  /** Removes the run from the list and returns it. */
  take(id: number): Run | undefined {
    const taken = this.list.find((saved) => saved.id === id);
    this.list = this.list.filter((saved) => saved !== taken);
    return taken?.run;
  }

  /**
   * Saves a replaced run. `forkedAt` is where the new run branches off; undefined for an unrelated
   * run.
   */
  save(run: Run, forkedAt: Instant | undefined): void {
    // A run in which no time has passed isn't worth saving.
    if (run.until === 0) return;
    const from = forkedAt === undefined ? -1 : simulatedTimeOf(forkedAt);
    const actionCount = run.actions.filter(({ at }) => at > from).length;
    this.#ids += 1;
    const saved = { id: this.#ids, run, forkedAt, until: instantOf(run.until), actionCount };
    this.list = [saved, ...this.list].slice(0, SAVED_RUN_LIMIT);
  }
}
