/** The last few runs that were replaced by others, and can be opened again. */
import type { Instant } from "../../../../core/base/index.ts";
import type { Run } from "../../../../core/teach/simulation/index.ts";
import type { SavedRun } from "../../../store/index.ts";
import type { EngineResponse } from "../protocol/engine-protocol.ts";
import { instantOf, timeOf } from "../protocol/simulation-time.ts";

const SAVED_RUN_LIMIT = 10;

export class ReplacedRuns {
  /** Newest first. */
  list: readonly SavedRun[] = [];
  readonly #runs = new Map<number, Run>();
  #ids = 0;
  #fork: { readonly number: number; readonly at: Instant; readonly done: () => void } | undefined;

  /** `number` is that of the request that forks. `onDone` is returned once its response is here. */
  expectFork(number: number, at: Instant, done: () => void): void {
    this.#fork = { number, at, done };
  }

  /** Saves the replaced run from the response. Returns the callback of a completed fork. */
  onResponse({ number, run }: EngineResponse): (() => void) | undefined {
    const fork = this.#fork?.number === number ? this.#fork : undefined;
    if (run !== undefined) this.#save(run, fork?.at);
    if (fork !== undefined) this.#fork = undefined;
    return fork?.done;
  }

  /** Removes the run from the list and returns it. */
  take(id: number): Run | undefined {
    const run = this.#runs.get(id);
    this.#runs.delete(id);
    this.list = this.list.filter((saved) => saved.id !== id);
    return run;
  }

  /** `forkedAt`: the run was replaced from there on; undefined when all of it was. */
  #save(run: Run, forkedAt: Instant | undefined): void {
    // Nothing has happened in it.
    if (run.until === 0) return;
    const from = forkedAt === undefined ? -1 : timeOf(forkedAt);
    const actionCount = run.actions.filter(({ at }) => at > from).length;
    this.#ids += 1;
    this.#runs.set(this.#ids, run);
    this.list = [
      { id: this.#ids, forkedAt, until: instantOf(run.until), actionCount },
      ...this.list,
    ];
    const oldest = this.list.at(SAVED_RUN_LIMIT);
    if (oldest !== undefined) this.take(oldest.id);
  }
}
