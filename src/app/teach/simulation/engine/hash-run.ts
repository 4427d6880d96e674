/** Computes the hash of a run, in a worker so that the simulation can continue. */
import { type Result, fail, ok } from "../../../../core/base/index.ts";
import {
  type Run,
  createTrace,
  decodeRun,
  replay,
} from "../../../../core/teach/simulation/index.ts";
import type { Close } from "../../../sources/index.ts";
import type { RunHash } from "../../simulation-view.ts";
import type { OpenJob } from "../protocol/job.ts";
import { instantOf } from "../protocol/simulation-time.ts";

export function hashRun(run: Run): RunHash {
  const trace = createTrace();
  const { steps } = replay(run, { onFact: trace.onFact });
  return { hash: trace.hash(), events: steps, until: instantOf(run.until) };
}

/** Calls `onResult` once, unless it is closed before. */
export function hashInWorker(
  runText: string,
  openJob: OpenJob,
  onResult: (result: Result<RunHash, string>) => void,
): Close {
  const run = decodeRun(runText);
  if (!run.ok) {
    onResult(run);
    return () => undefined;
  }
  return openJob({ type: "trace", run: run.value }, (event) => {
    if (event.type === "done") onResult(ok(event.outcome));
    else if (event.type === "failed") onResult(fail(event.sentence));
  });
}
