/** Summarises how two recordings differ at an instant. */
import type { Cluster } from "../../../core/stream/cluster/index.ts";
import {
  compareClusters,
  describeDifferences,
  hasCommonNodes,
} from "../../../core/history/compare/index.ts";

export type PairDifferences =
  | { readonly type: "same" | "strangers" }
  /** These have no cluster there: not begun, over, or the connection was lost. */
  | { readonly type: "silent"; readonly panes: readonly ("A" | "B")[] }
  | { readonly type: "differ"; readonly texts: readonly string[] };

/** Nodes after these are counted, but not compared. */
const LINES = 200;

/** `undefined`: the recording has no cluster at this instant. */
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
  const texts = describeDifferences(compareClusters([a, b], LINES));
  return texts.length === 0 ? { type: "same" } : { type: "differ", texts };
}
