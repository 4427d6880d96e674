/** `raftglass demo`: serves the page and a simulated cluster whose leader fails now and then. */
import { countOf, ok } from "../../src/core/base/index.ts";
import { type NodeId, majorityOf } from "../../src/core/teach/raft/index.ts";
import {
  type Action,
  type Microseconds,
  type World,
  leaderOf,
  seconds,
} from "../../src/core/teach/simulation/index.ts";
import type { ExitCode, Installation, Io } from "../shared/io.ts";
import { type ClusterFlags, demoSetup, worldWithLeader } from "../simulation/cluster-setup.ts";
import type { ScheduledActions } from "../simulation/real-time-pace.ts";
import { openSimulationExporter } from "../simulation/simulation-exporter.ts";
import { type PageFlags, servePage } from "./serve-page.ts";

export interface DemoFlags extends PageFlags, ClusterFlags {
  readonly speed: number;
}

export function demo(
  flags: DemoFlags,
  { pageFolder, version }: Installation,
  io: Io,
): Promise<ExitCode> {
  const { nodes, seed, speed, chaos } = flags;
  return servePage(flags, pageFolder, io, async (guard, listenOn) => {
    const world = worldWithLeader(demoSetup(flags));
    const schedule = chaos ? demoSchedule(world.now) : [];
    const options = { world, schedule, speed, version, guard, listenOn, waitsForViewer: true };
    const opened = await openSimulationExporter({ ...options, keepsAlive: true });
    if (!opened.ok) return opened;
    return ok({ ...opened.value, title: `a simulation, ${countOf(nodes, "node")}, seed ${seed}` });
  });
}

// The failures that `demo` stages: one at a time, each long enough to watch, for ever.

/** Leaves time for a split vote within a viewer's first 15 s. */
const FIRST_AFTER = seconds(3);
const CALM = seconds(14);

interface StagedFailure {
  readonly lasts: Microseconds;
  /** `voters`: the leader first. `others`: all nodes but the given ones. */
  actions(voters: readonly NodeId[], others: (nodes: readonly NodeId[]) => NodeId[]): Action[];
}

const crash = (node: NodeId): Action => ({ type: "crash", node });
/** The largest minority; of two voters, one. */
const minorityOf = ({ length }: readonly NodeId[]): number =>
  Math.max(1, length - majorityOf(length));

const LEADER_CRASH: StagedFailure = {
  lasts: seconds(16),
  actions: (voters) => voters.slice(0, 1).map(crash),
};

const HANDOVER: StagedFailure = {
  lasts: seconds(3),
  actions: (voters) => voters.slice(1, 2).map((node) => ({ type: "transfer-leadership", node })),
};

const MAJORITY_CRASH: StagedFailure = {
  lasts: seconds(8),
  actions: (voters) => voters.slice(0, majorityOf(voters.length)).map(crash),
};

/** Cuts off a minority. Without the leader, it returns with a newer term and an older log. */
function partition(side: "with the leader" | "without it"): StagedFailure {
  return {
    lasts: seconds(22),
    actions(voters, others) {
      const size = minorityOf(voters);
      const minority = side === "with the leader" ? voters.slice(0, size) : voters.slice(-size);
      return [{ type: "partition", groups: [minority, others(minority)] }];
    },
  };
}

/** Crashes are more than a minute apart, so that no node seems to keep going down. */
const FAILURES = [
  LEADER_CRASH,
  partition("with the leader"),
  HANDOVER,
  LEADER_CRASH,
  partition("without it"),
  MAJORITY_CRASH,
  HANDOVER,
  partition("with the leader"),
];

const REPAIR: readonly Action[] = [{ type: "resume-all" }, { type: "partition", groups: [] }];

/** The seed decides who wins each election, and so whom the next failure hits. */
export function* demoSchedule(from: Microseconds): Iterable<ScheduledActions> {
  let at = from + FIRST_AFTER;
  for (;;) {
    for (const failure of FAILURES) {
      yield { at, actions: (world) => actionsOf(failure, world) };
      yield { at: at + failure.lasts, actions: () => REPAIR };
      at += failure.lasts + CALM;
    }
  }
}

function actionsOf(failure: StagedFailure, world: World): readonly Action[] {
  const leader = leaderOf(world);
  if (leader === undefined) return [];
  const { voters } = leader.raft.membership;
  // Neighbours on the ring fail together.
  const first = voters.indexOf(leader.id);
  return failure.actions([...voters.slice(first), ...voters.slice(0, first)], (nodes) =>
    world.hosts.map(({ id }) => id).filter((id) => !nodes.includes(id)),
  );
}
