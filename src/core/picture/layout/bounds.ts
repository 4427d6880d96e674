/** The room for the cluster and the places in it, in pixels. */
import type { Point, Size } from "../../base/index.ts";

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** Where nodes and names may lie: from the upper left corner on, without the boxes in `tools`. */
export interface Bounds extends Size {
  readonly tools: readonly Box[];
}

export type NameSide = "above" | "below" | "left" | "right";

export interface Place extends Point {
  /** The node's radius. */
  readonly radius: number;
  /** The distance to the next place. */
  readonly spacing: number;
  /** Where room is kept for its label; only in a small cluster. */
  readonly nameSide?: NameSide | undefined;
}

/** A ring on which nodes lie. */
export interface Orbit extends Point {
  readonly radiusX: number;
  readonly radiusY: number;
}

export interface Arrangement {
  /** The leader's place, if the arrangement has it in the middle. */
  readonly middle?: Place;
  /** In the order of the names: first those of voters, then those of learners. */
  readonly places: readonly Place[];
  readonly orbits: readonly Orbit[];
  /** Names stand beside their nodes; above or below them in a narrow room. */
  readonly hasNamesBeside: boolean;
}
