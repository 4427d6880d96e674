/** Lets the demo's script and buttons act on a simulated world. */
import {
  type Action,
  type Microseconds,
  type World,
  clientRequestsOf,
  leaderOf,
  milliseconds,
} from "#classroom/core/simulation/index.ts";
import { canRetry } from "#viewer/core/clients/index.ts";
import type { Audience } from "../../demo/audience.ts";
import { DemoDirector, type DemoStage } from "../../demo/demo-director.ts";
import { type DemoCluster, demoScript, votersFromLeader } from "../../demo/demo-script.ts";
import type { RunningSimulation, ScheduledActions } from "./real-time-pace.ts";

/**
 * The options of the demo's exporter. It runs on a follower, because the first failure hits the
 * leader.
 */
export function demoReporting(world: World) {
  return {
    current: votersFromLeader(demoClusterOf(world))[1],
    keepsAlive: true,
    omitsClients: true,
    repeatsLogs: true,
    reportsCuts: true,
    reportsRequests: true,
    reportsTimers: true,
  };
}

/** The demo's script in simulated time. Without `chaos` it has only writes, and no failures. */
export function* demoSchedule(
  from: Microseconds,
  chaos = true,
  director = new DemoDirector(),
  audience?: Audience,
): Iterable<ScheduledActions> {
  for (const { atMs, steps } of director.untilFirstAction(demoScript({ chaos, audience }))) {
    yield {
      at: from + milliseconds(atMs),
      actions: (world) => steps(demoClusterOf(world)).map(inBackground),
    };
  }
}

function inBackground(action: Action): Action {
  return action.type === "write" ? { ...action, background: true } : action;
}

export function simulatedStage({ world, perform }: Omit<RunningSimulation, "stop">): DemoStage {
  return { cluster: () => demoClusterOf(world()), perform };
}

function demoClusterOf(world: World): DemoCluster {
  const leader = leaderOf(world);
  return {
    members: world.hosts.map(({ id, name, status, raft }) => ({
      id,
      uuid: `node-${id}`,
      name,
      isRunning: status === "running",
      isDown: status === "stopped",
      isFrozen: status === "paused",
      unanswered: clientRequestsOf(world)
        .filter(({ node, request }) => node === id && canRetry(request))
        .map(({ request }) => request.id),
      isLeading: status === "running" && raft.role === "leader",
    })),
    leader: leader?.id,
    voters: leader?.raft.membership.voters ?? [],
    network: world.network,
    canFreeze: true,
    nextValue: (world.writes ?? 0) + 1,
  };
}
