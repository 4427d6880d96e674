import type { NodeId } from "../../src/core/raft/index.ts";
import type { World } from "../../src/core/simulation/index.ts";

/** Sees a simulated cluster as a real observer would, and tells the page. */
export interface ClusterObserver {
  /** The node whose view it is, if it is that of a single one. */
  readonly viewer: NodeId | undefined;
  /** Whether it can ask that node whom it hears; all of them, if this is absent. */
  canAsk?(id: NodeId, ms: number): boolean;
  look(world: World, ms: number): void;
}
