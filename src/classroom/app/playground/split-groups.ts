/** Adds a partition to a network that may already be partitioned. */
import { groupBy } from "#viewer/core/base/index.ts";
import type { SimulationState } from "../simulation-view.ts";
import { existingNodes } from "./use-simulation.ts";

/** The groups after a cut between `side` and all other nodes. */
export function splitGroups(
  state: Pick<SimulationState, "nodes" | "groups">,
  side: readonly number[],
): SimulationState["groups"] {
  // Nodes that are in no group all get -1, and so count as one more group.
  const groupOf = (id: number): number => state.groups.findIndex((group) => group.includes(id));
  const ids = existingNodes(state).map(({ id }) => id);
  return [...groupBy(ids, (id) => `${groupOf(id)} ${side.includes(id)}`).values()];
}
