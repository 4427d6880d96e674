/** The geometry of a layout, in pixels. */
import type { Point, Size } from "../../base/index.ts";

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** The area for nodes and labels, from the top left corner, excluding the boxes in `tools`. */
export interface LayoutBounds extends Size {
  readonly tools: readonly Box[];
}

export type NameSide = "above" | "below" | "left" | "right";

export interface NodePlace extends Point {
  /** The node's radius. */
  readonly radius: number;
  /** The distance to the neighbouring node's place. */
  readonly spacing: number;
  /** The side reserved for the node's label. Set only in small clusters. */
  readonly nameSide?: NameSide | undefined;
}

/** A ring on which nodes lie. */
export interface Orbit extends Point {
  readonly radiusX: number;
  readonly radiusY: number;
}

export interface Arrangement {
  /** The leader's place. */
  readonly middle: NodePlace;
  /** The voters' places followed by the learners', each sorted by name. */
  readonly places: readonly NodePlace[];
  readonly orbits: readonly Orbit[];
  /** Whether labels go beside their nodes. On a narrow stage they go above or below. */
  readonly hasNamesBeside: boolean;
}
