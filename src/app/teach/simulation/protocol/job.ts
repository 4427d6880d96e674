/**
 * Work that runs beside a simulation, in a worker of its own so that nothing else has to wait:
 * recording a run, hashing it, or searching for a violation.
 */
import type { FaultId } from "../../../../core/teach/raft/index.ts";
import type { Run } from "../../../../core/teach/simulation/index.ts";
import type { Close } from "../../../sources/index.ts";
import type { JobEvent, RunRecording } from "../../../store/index.ts";
import type { HuntProgress, HuntResult, RunHash } from "../../simulation-view.ts";

export type Job =
  | { readonly type: "write"; readonly run: Run }
  | { readonly type: "trace"; readonly run: Run }
  | { readonly type: "hunt"; readonly fault: FaultId };

export type JobEventOf<J extends Job> = J extends { readonly type: "write" }
  ? JobEvent<number, RunRecording>
  : J extends { readonly type: "trace" }
    ? JobEvent<never, RunHash>
    : JobEvent<HuntProgress, HuntResult | undefined>;

/** Starts a job. Its events arrive until it is done, fails or is closed. */
export type OpenJob = <J extends Job>(job: J, onEvent: (event: JobEventOf<J>) => void) => Close;
