/** Spreads the tasks of a check over worker threads, which run the check's own bundle. */
import { once } from "node:events";
import { Worker, parentPort } from "node:worker_threads";

/** Nearly all objects die with their task: with this room few are ever copied. */
const WORKER_MEMORY = { maxYoungGenerationSizeMb: 192 };

/** Tasks and results are copied between threads, so both must be plain data. */
export class Workers<Task, Result> {
  /** Create it as the bundle loads, and only one: in a worker, it then answers each task. */
  constructor(work: (task: Task) => Result) {
    parentPort?.on("message", (task: Task) => parentPort?.postMessage(work(task), []));
  }

  /**
   * Each worker takes the next task as soon as it is free. `take` gets the results in the order of
   * the tasks, so what a check prints doesn't depend on which worker was quicker.
   */
  async run(
    bundle: string,
    tasks: readonly Task[],
    take: (result: Result, task: Task) => void,
    count = 2,
  ): Promise<void> {
    const waiting = tasks.entries();
    const finished = new Map<number, Result>();
    let taken = 0;

    const keepBusy = async (worker: Worker): Promise<void> => {
      for (const [index, task] of waiting) {
        worker.postMessage(task, []);
        // It rejects if the worker throws.
        const [result] = (await once(worker, "message")) as [Result];
        finished.set(index, result);
        while (finished.has(taken)) {
          take(finished.get(taken)!, tasks[taken]!);
          finished.delete(taken);
          taken += 1;
        }
      }
    };

    const workers = tasks
      .slice(0, count)
      .map(() => new Worker(new URL(bundle), { resourceLimits: WORKER_MEMORY }));
    try {
      await Promise.all(workers.map(keepBusy));
    } finally {
      await Promise.all(workers.map((worker) => worker.terminate()));
    }
  }
}
