/** Serves a simulated cluster as an exporter: all viewers see the same world. */
import { type Result, START } from "../../src/core/base/index.ts";
import type { World } from "../../src/core/teach/simulation/index.ts";
import { encode } from "../../src/core/stream/protocol/index.ts";
import {
  type ExporterOptions,
  type RunningExporter,
  openExporter,
} from "../exporter/exporter-server.ts";
import { createHub } from "../exporter/broadcast.ts";
import { type PfsdQuirks, createQuirkyHub } from "./pfsd-quirks.ts";
import { type ScheduledActions, runInRealTime } from "./real-time-pace.ts";
import { type SimulationMessageOptions, createSimulationMessages } from "./simulation-messages.ts";
import { type Clock, systemClock } from "../shared/clock.ts";

export interface SimulationExporterOptions
  extends Omit<ExporterOptions, "hub">, SimulationMessageOptions {
  /** The world when the exporter opens. */
  readonly world: World;
  readonly schedule?: Iterable<ScheduledActions>;
  /** Time stands still until the first viewer connects, who then misses nothing. */
  readonly waitsForViewer?: boolean;
  readonly clock?: Clock;
  readonly quirks?: PfsdQuirks;
}

export async function openSimulationExporter(
  options: SimulationExporterOptions,
): Promise<Result<RunningExporter, string>> {
  const { speed, schedule = [], clock = systemClock, quirks = {}, dialect } = options;
  let { world } = options;
  const messages = createSimulationMessages(world, options);
  let isWaiting = options.waitsForViewer === true;
  const greet = (): string => {
    isWaiting = false;
    return messages.initialState(world, Date.now());
  };
  const hub = createQuirkyHub(
    createHub(undefined, greet),
    quirks,
    encode({ type: "state", nodes: [] }, dialect),
  );
  let stop = (): void => {};
  const opened = await openExporter({ ...options, hub, onClose: () => stop() });
  if (!opened.ok) return opened;
  stop = runInRealTime({
    world,
    speed,
    schedule,
    clock,
    isPaused: () => isWaiting || hub.isFrozen(),
    onFact: messages.onFact,
    onAdvance(now) {
      world = now;
      hub.onAdvance(world);
      for (const wire of messages.takeNew(world, Date.now())) hub.broadcast({ at: START, wire });
    },
  });
  return opened;
}
