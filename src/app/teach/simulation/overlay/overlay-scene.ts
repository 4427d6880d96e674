/** The overlay as data: `composeOverlay` fills it in, `drawOverlay` only draws it. */

import type { NetworkCut } from "../../../../core/picture/scene/index.ts";

/** The result of one vote. */
export const VOTE = { missing: 0, granted: 1, refused: 2 } as const;
/** Marks a node that is in no group. */
export const NO_GROUP = 255;
/** At most this many votes are drawn for a candidate. */
export const VOTES_DRAWN = 15;

/** Values of each node, by index. */
interface NodeArrays {
  x: Float32Array;
  y: Float32Array;
  /** The remaining share of the election timer, 1 to 0; -1 for a node without one. */
  timer: Float32Array;
  term: Uint32Array;
  isolated: Uint8Array;
  group: Uint8Array;
  /** 1 when votes are drawn below the node, because its label is above. */
  below: Uint8Array;
  /** Each node has room for VOTES_DRAWN votes; `voteCount` says how many are used. */
  voteCount: Uint8Array;
  votes: Uint8Array;
}

export interface OverlayScene extends NodeArrays {
  /** Number of nodes to draw. */
  count: number;
  radius: number;
  /** Whether there is room for a term beside each node. */
  hasTerms: boolean;
  /** Cut directions, as four numbers each: the start and end on the screen. */
  cuts: number[];
  /** The lines between the groups of a partition. */
  networkCut: NetworkCut | undefined;
  /** Position of the message that the viewer selected. */
  chosen: { readonly x: number; readonly y: number } | undefined;
}

export function createOverlayScene(): OverlayScene {
  return {
    ...arraysFor(0),
    count: 0,
    radius: 0,
    hasTerms: false,
    cuts: [],
    networkCut: undefined,
    chosen: undefined,
  };
}

/** Makes room for this many nodes. */
export function ensureRoom(scene: OverlayScene, count: number): void {
  if (scene.x.length < count) Object.assign(scene, arraysFor(count * 2));
}

function arraysFor(count: number): NodeArrays {
  return {
    x: new Float32Array(count),
    y: new Float32Array(count),
    timer: new Float32Array(count),
    term: new Uint32Array(count),
    isolated: new Uint8Array(count),
    group: new Uint8Array(count),
    below: new Uint8Array(count),
    voteCount: new Uint8Array(count),
    votes: new Uint8Array(count * VOTES_DRAWN),
  };
}
