import type { NodeId } from "#classroom/core/raft/index.ts";
import type { World } from "#classroom/core/simulation/index.ts";

/** Sees a simulated cluster as a real observer would, and tells the page. */
export interface ClusterObserver {
  /** The node whose view it is, if it is that of a single one. */
  readonly viewer: NodeId | undefined;
  look(world: World, ms: number): void;
}
