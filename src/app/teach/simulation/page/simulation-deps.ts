/** The dependencies of a simulation, and its first request. */
import type { BrowserEnvironment } from "../../../sources/index.ts";
import type { SimulationView } from "../../simulation-view.ts";
import type { EngineRequest, OpenJob, OpenPort } from "../protocol/engine-protocol.ts";

export interface SimulationDeps {
  readonly environment: Pick<BrowserEnvironment, "now" | "timer">;
  readonly openPort: OpenPort;
  readonly openJob: OpenJob;
  /** Called a few times a second, and after each command. */
  readonly onView: (view: SimulationView) => void;
}

export interface FirstRequest {
  readonly request: Extract<EngineRequest, { type: "begin" | "begin-run" }>;
  readonly isPlaying: boolean;
}
