/** A simulated cluster that starts like a live one: with its nodes, names and leader. */
import { compareNames } from "#viewer/core/base/index.ts";
import {
  type Cluster,
  type ClusterNode,
  isLeading,
  nameOf,
  isLearner,
} from "#viewer/core/cluster/index.ts";
import {
  MAX_NODES,
  MAX_VOTERS,
  type Run,
  type SimulationSetup,
  type SetupOptions,
  milliseconds,
  setupOf,
} from "#classroom/core/simulation/index.ts";

/** The default setup: slow enough to follow each message by eye. */
export function classroomSetup(options: SetupOptions = {}): SimulationSetup {
  return setupOf({ pace: "classroom", ...options });
}

/** The live cluster's leader starts the first election, before any other node can. */
const ELECTION_AT = milliseconds(200);
const NAME_LENGTH = 64;

export function playgroundRun(cluster: Cluster): Run {
  const described = [...cluster.nodes.values()]
    .filter((node) => node.isDescribed)
    .toSorted((a, b) => compareNames(nameOf(a), nameOf(b)));
  const leading = described.find((node) => isLeading(node) && !isLearner(node));
  const nodes = firstOf(described, MAX_NODES, leading);

  const voters = firstOf(
    nodes.filter((node) => !isLearner(node)),
    MAX_VOTERS,
    leading,
  );

  const listeners = nodes.filter((node) => !voters.includes(node));
  const all = [...voters, ...listeners];
  const leader = leading === undefined ? 0 : voters.indexOf(leading) + 1;

  const setup = classroomSetup({
    voters: Math.max(1, voters.length),
    learners: listeners.length,
    names: all.map((node) => nameOf(node).slice(0, NAME_LENGTH)),
  });

  const election = { at: ELECTION_AT, action: { type: "time-out-now", node: leader } } as const;
  return { setup, actions: leader === 0 ? [] : [election], until: 0 };
}

/** The first nodes of the list, always including the leader. */
function firstOf(
  nodes: readonly ClusterNode[],
  max: number,
  leading: ClusterNode | undefined,
): readonly ClusterNode[] {
  const first = nodes.slice(0, max);
  if (leading === undefined || first.includes(leading)) return first;
  return [...first.slice(0, max - 1), leading];
}
