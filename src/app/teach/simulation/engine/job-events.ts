/** Runs a job, and reports its progress and result. */
import { instantOf } from "../protocol/simulation-time.ts";
import { type RunHash } from "../../simulation-view.ts";
import { type Run, createTrace, replay } from "../../../../core/teach/simulation/index.ts";
import { requireValue } from "../../../../core/base/index.ts";
import { FAULTS } from "../../../../core/teach/raft/index.ts";
import type { JobEvent } from "../../../store/index.ts";
import { huntViolation } from "./hunt-violation.ts";
import type { Job, JobEventOf } from "../protocol/engine-protocol.ts";
import { recordRun } from "./recorded-run.ts";

/** Yields the events of a job as they happen, for the worker. */
export function* runJob(job: Job): Generator<JobEventOf<Job>> {
  if (job.type === "trace") yield { type: "done", outcome: hashRun(job.run) };
  else if (job.type === "write") yield* jobEvents(recordRun(job.run));
  else {
    const fault = FAULTS.find(({ id }) => id === job.fault);
    yield* jobEvents(huntViolation(requireValue(fault, "a rule that is known")));
  }
}

function* jobEvents<Progress, Outcome>(
  work: Generator<Progress, Outcome>,
): Generator<JobEvent<Progress, Outcome>> {
  for (;;) {
    const { done, value } = work.next();
    if (done === true) {
      yield { type: "done", outcome: value };
      return;
    }
    yield { type: "progress", progress: value };
  }
}

function hashRun(run: Run): RunHash {
  const trace = createTrace();
  const { steps } = replay(run, { onFact: trace.onFact });
  return { hash: trace.hash(), events: steps, until: instantOf(run.until) };
}
