/** The state of two recordings side by side, for display. */
import { type Instant, START } from "#viewer/core/base/index.ts";
import {
  type Alignment,
  type LocatedInstant,
  locateInstant,
  compareClusters,
  describeDifferences,
  hasCommonNodes,
} from "#workbench/core/history/tell/compare/index.ts";
import type { DivergenceView } from "./divergence-navigator.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";

export interface PairView {
  readonly at: Instant;
  /** The range that covers both recordings, from the earlier beginning to the later end. */
  readonly from: Instant;
  readonly to: Instant;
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
  divergence: undefined,
  alignment: { by: "beginnings", shiftMs: 0 },
  spots: [NOWHERE, NOWHERE],
  differences: { type: "same" },
  hasBoth: false,
};

type PairDifferences =
  | { readonly type: "same" | "strangers" }
  /**
   * The listed recordings have no state at this instant: they have not begun, are over, or had lost
   * the connection.
   */
  | { readonly type: "silent"; readonly panes: readonly ("A" | "B")[] }
  | { readonly type: "differ"; readonly texts: readonly string[] };

/** Nodes beyond this number are counted, but not compared. */
const NODES_LIMIT = 200;

/**
 * Compares the two recordings' clusters at one instant. An argument is `undefined` if that
 * recording has no cluster then.
 */
export function summarizeDifferences(
  a: Cluster | undefined,
  b: Cluster | undefined,
): PairDifferences {
  if (a === undefined || b === undefined) {
    const panes = [a, b].flatMap((one, index) =>
      one === undefined ? [index === 0 ? ("A" as const) : ("B" as const)] : [],
    );
    return { type: "silent", panes };
  }
  if (!hasCommonNodes(a, b)) return { type: "strangers" };
  const texts = describeDifferences(compareClusters([a, b], NODES_LIMIT));
  return texts.length === 0 ? { type: "same" } : { type: "differ", texts };
}
