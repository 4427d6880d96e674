/** For tests: runs jobs without a worker. Their events arrive later, one by one. */
import type { BrowserEnvironment } from "#viewer/app/socket/index.ts";
import type { Job, JobEventOf, OpenJob } from "#classroom/app/simulation/engine-protocol.ts";
import { runJob } from "#classroom/app/simulation/engine/jobs.ts";

export function fakeJob(timer: BrowserEnvironment["timer"]): OpenJob {
  return <J extends Job>(job: J, onEvent: (event: JobEventOf<J>) => void) => {
    // Messages between workers have no type, but a job only sends its own events.
    const events: JobEventOf<J>[] = [];
    runJob(job, (event) => events.push(event as JobEventOf<J>));

    const runNext = (): void => {
      const next = events.shift();
      if (next === undefined) return;
      drop = timer(0, runNext);
      onEvent(next);
    };

    let drop = timer(0, runNext);
    return () => drop();
  };
}
