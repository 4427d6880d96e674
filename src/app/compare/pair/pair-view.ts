/** The state of two recordings side by side, for display. */
import { START, type Instant } from "../../../core/base/index.ts";
import {
  type Alignment,
  type LocatedInstant,
  locateInstant,
} from "../../../core/history/compare/index.ts";
import type { Loop } from "../../../core/history/playhead/index.ts";
import type { PaneMarker } from "./shared-markers.ts";
import type { DivergenceView } from "./divergence-navigator.ts";
import type { PairDifferences } from "./pair-differences.ts";

export interface PairView {
  readonly at: Instant;
  /** The earlier beginning, and the later end. */
  readonly from: Instant;
  readonly to: Instant;
  readonly playing: boolean;
  readonly speed: number;
  readonly loop: Loop | undefined;
  readonly markers: readonly PaneMarker[];
  readonly divergence: DivergenceView | undefined;
  readonly alignment: Alignment;
  readonly spots: readonly [LocatedInstant, LocatedInstant];
  readonly differences: PairDifferences;
  readonly hasBoth: boolean;
}

export const NOWHERE = locateInstant(0, 0, 0);

export const INITIAL_PAIR_VIEW: PairView = {
  at: START,
  from: START,
  to: START,
  playing: false,
  speed: 1,
  loop: undefined,
  markers: [],
  divergence: undefined,
  alignment: { by: "beginnings", shiftMs: 0 },
  spots: [NOWHERE, NOWHERE],
  differences: { type: "same" },
  hasBoth: false,
};
