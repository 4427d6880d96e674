/** The graph of small worlds, as data. */

import type { SimulatedViolation } from "#classroom/core/invariants/index.ts";
import type { SmallWorld } from "./small-shape.ts";
import type { Move } from "./small-world.ts";

/** A world, with everything known about it. */
export interface GraphVertex {
  readonly world: SmallWorld;
  readonly number: number;
  /** The result of delivering each message, by its number; undefined when nothing happens. */
  readonly deliveries: Map<number, GraphEdge | "spent" | undefined>;
  /** All other moves, computed on first use. */
  edges: readonly GraphEdge[] | undefined;
  /** The sets of messages that it was reached with, without subsets of others. */
  sets: number[];
}

export interface GraphEdge {
  readonly move: Move;
  readonly to: GraphVertex;
  /** Nodes 2 and 3 swap their ids on this edge. */
  readonly isMirrored: boolean;
  /** The numbers of the messages sent. */
  readonly sent: readonly number[];
  readonly violation: SimulatedViolation | undefined;
}
