/** For tests: small clusters, settled layouts, and their positions as text. */
import { type Point, instant } from "#viewer/core/base/index.ts";
import { type Cluster, EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { type Layout, createLayout } from "#viewer/core/picture/layout/layout.ts";

export const names = (count: number): string[] =>
  Array.from({ length: count }, (_, n) => `node-${n + 1}`);

export function stateOf(uuids: readonly string[], state = "follower") {
  return {
    type: "state" as const,
    nodes: uuids.map((uuid) => ({ uuid, commonName: uuid, state })),
  };
}

export function clusterOf(...uuids: readonly string[]): Cluster {
  return reduce(EMPTY_CLUSTER, stateOf(uuids), instant(0));
}

/** Ticks until the layout is at rest; returns the number of steps. */
export function settle(layout: Layout): number {
  let steps = 0;
  while (layout.tick()) {
    steps += 1;
    if (steps > 1_000) throw new Error("the layout does not come to rest");
  }
  return steps;
}

export function settled(cluster: Cluster): Layout {
  const layout = createLayout();
  layout.sync(cluster);
  settle(layout);
  return layout;
}

/** The position of each node as text, except for those in `without`. */
export function places(layout: Layout, ...without: readonly string[]): Record<string, string> {
  const remaining = layout.uuids.filter((uuid) => !without.includes(uuid));
  return Object.fromEntries(
    remaining.map((uuid) => {
      const { x, y } = at(layout, uuid);
      return [uuid, `${x.toFixed(3)} ${y.toFixed(3)}`];
    }),
  );
}

export function at(layout: Layout, uuid: string): Point {
  const { x, y } = layout.positionOf(uuid) ?? { x: Number.NaN, y: Number.NaN };
  return { x, y };
}
