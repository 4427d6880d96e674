/** The dependencies of a simulation, and the run that it starts with. */
import type { BrowserEnvironment } from "../../sources/index.ts";
import type { SimulationView } from "../simulation-view.ts";
import type { OpenJob, OpenPort } from "./engine-protocol.ts";
import type { Microseconds, Run } from "../../../core/teach/simulation/index.ts";

export interface SimulationDeps {
  readonly environment: Pick<BrowserEnvironment, "now" | "timer">;
  readonly openPort: OpenPort;
  readonly openJob: OpenJob;
  /** Called a few times a second, and after each command. */
  readonly onView: (view: SimulationView) => void;
  readonly onClose?: () => void;
}

export interface RunStart {
  readonly run: Run;
  readonly at: Microseconds;
  readonly isPlaying: boolean;
}
