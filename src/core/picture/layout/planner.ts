/** Follows a cluster's members and sides, and plans it for a stage of any size. */
import type { Size } from "../../base/index.ts";
import type { Cluster } from "../../stream/cluster/index.ts";
import { type Plan, planRings, planShape } from "./plan.ts";
import { RingSlots, byName } from "./ring-slots.ts";
import { CIRCLE_LIMIT, type Shape, shapeOf } from "./shape.ts";

/** Empty without a split. Nodes that are on no side stand apart, on the right. */
export type Sides = readonly { readonly members: readonly string[] }[];

export class Planner {
  slots = new RingSlots();
  /** A small cluster's nodes in the order of their names, and whether each had a name by then. */
  #order: ReadonlyMap<string, boolean> = new Map();
  /** Undefined for a large cluster. */
  #small: { readonly key: string; readonly shape: Shape } | undefined;

  copy(): Planner {
    const copy = new Planner();
    [copy.slots, copy.#order, copy.#small] = [this.slots.copy(), this.#order, this.#small];
    return copy;
  }

  /** True when the plan has changed. */
  update(nodes: Cluster["nodes"], sides: Sides): boolean {
    if (nodes.size > CIRCLE_LIMIT) {
      const wasSmall = this.#small !== undefined;
      this.#small = undefined;
      return this.slots.update(nodes) || wasSmall;
    }
    const order = [...nodes.values()]
      .toSorted(byName)
      .map(({ uuid, commonName }) => [uuid, commonName !== ""] as const);
    // A node that is only renamed keeps its place.
    if (
      order.length !== this.#order.size ||
      order.some(([uuid, isNamed]) => this.#order.get(uuid) !== isNamed)
    )
      this.#order = new Map(order);
    const uuids = [...this.#order.keys()];
    const groups = sides
      .map(({ members }) => uuids.flatMap((uuid, index) => (members.includes(uuid) ? index : [])))
      .filter((group) => group.length > 0);
    const key = JSON.stringify([uuids, groups]);
    if (key === this.#small?.key) return false;
    this.#small = { key, shape: shapeOf(uuids.length, groups) };
    return true;
  }

  planIn(size: Size): Plan {
    return this.#small === undefined
      ? planRings(this.slots, size)
      : planShape([...this.#order.keys()], this.#small.shape, size);
  }
}
