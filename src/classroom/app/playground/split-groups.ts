/** Cuts a network that may be cut already: each cut adds to those before, until they are healed. */
import { groupBy } from "../../../core/base/index.ts";
import type { SimulationState } from "../simulation-view.ts";
import { existingNodes } from "./use-simulation.ts";

/** The groups after a cut between `side` and all other nodes. */
export function splitGroups(
  state: Pick<SimulationState, "nodes" | "groups">,
  side: readonly number[],
): SimulationState["groups"] {
  // Nodes in no group form one more.
  const groupOf = (id: number): number => state.groups.findIndex((group) => group.includes(id));
  const ids = existingNodes(state).map(({ id }) => id);
  return [...groupBy(ids, (id) => `${groupOf(id)} ${side.includes(id)}`).values()];
}
