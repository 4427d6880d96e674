/** The parts of an arrangement of nodes, in pixels of the stage. */
import type { Point } from "../../base/index.ts";

export interface Place extends Point {
  /** Of the node. */
  readonly radius: number;
  /** The way along the ring to the next place. */
  readonly spacing: number;
}

/** A ring on which nodes lie. */
export interface Orbit extends Point {
  readonly radiusX: number;
  readonly radiusY: number;
}

export interface Arrangement {
  /** Of the leader, in a cluster that has it in the middle. */
  readonly middle?: Place;
  /** In the order of the names: first those of voters, then those of learners. */
  readonly places: readonly Place[];
  readonly orbits: readonly Orbit[];
  /** Names stand beside their nodes; above or below them in a narrow room. */
  readonly hasNamesBeside: boolean;
}
