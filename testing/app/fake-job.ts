/** For tests: runs jobs without a worker. Their events arrive later, one by one. */
import type { BrowserEnvironment } from "../../src/app/sources/index.ts";
import type {
  Job,
  JobEventOf,
  OpenJob,
} from "../../src/app/teach/simulation/protocol/engine-protocol.ts";
import { runJob } from "../../src/app/teach/simulation/engine/job-events.ts";

export function fakeJob(timer: BrowserEnvironment["timer"]): OpenJob {
  return <J extends Job>(job: J, onEvent: (event: JobEventOf<J>) => void) => {
    // Messages between workers have no type, but a job only sends its own events.
    const all = runJob(job) as Generator<JobEventOf<J>, undefined>;
    const runNext = (): void => {
      const next = all.next();
      if (next.done === true) return;
      drop = timer(0, runNext);
      onEvent(next.value);
    };
    let drop = timer(0, runNext);
    return () => drop();
  };
}
