/** `raftglass demo`: serves the page and a simulated cluster whose leader fails now and then. */
import { countOf, ok } from "#viewer/core/base/index.ts";
import type { ExitCode, Installation, Io } from "../shared/io.ts";
import {
  type SimulatedClusterFlags,
  demoSetup,
  worldWithLeader,
} from "../classroom/simulation/cluster-setup.ts";
import {
  demoReporting,
  demoSchedule,
  simulatedStage,
} from "../classroom/simulation/simulated-demo.ts";
import { openSimulationExporter } from "../classroom/simulation/simulation-exporter.ts";
import { Audience } from "../demo/audience.ts";
import { DemoDirector } from "../demo/demo-director.ts";
import { type PageFlags, servePage } from "./serve-page.ts";

export interface DemoFlags extends PageFlags, SimulatedClusterFlags {
  readonly speed: number;
}

export function demo(
  flags: DemoFlags,
  { pageFolder, version }: Installation,
  io: Io,
): Promise<ExitCode> {
  const { nodes, seed, speed, chaos } = flags;
  return servePage(flags, pageFolder, io, "invented", async (guard, listenOn) => {
    const world = worldWithLeader(demoSetup(flags));
    const director = new DemoDirector();
    const audience = new Audience();
    const schedule = demoSchedule(world.now, chaos, director, audience);
    const options = { world, schedule, speed, version, guard, listenOn, waitsForViewer: true };

    const opened = await openSimulationExporter({
      ...options,
      ...demoReporting(world),
      keepsPast: true,
      startedAt: Date.now(),
      remarkOn: (node) => director.remarkOn(node),
    });
    if (!opened.ok) return opened;

    return ok({
      ...opened.value,
      demo: director.controlsFor(simulatedStage(opened.value.simulation)),
      ...(chaos && { audience }),
      title: `a simulation, ${countOf(nodes, "node")}, seed ${seed}`,
    });
  });
}
