/**
 * Assigns a place to each node of a large cluster. A node keeps it while others come and go. Only
 * when a node joins for the first time are all places reassigned, in the order of the names.
 */
import { type Size, compareNames } from "../../base/index.ts";
import {
  type ClusterNode,
  isLeading,
  isLearner,
  isTakingPart,
} from "../../stream/cluster/index.ts";
import { arrangeRings } from "./arrange-rings.ts";
import type { Arrangement, Place } from "./bounds.ts";

type Nodes = ReadonlyMap<string, ClusterNode>;

/** A name can be a megabyte long: only its beginning is compared. */
const NAME_COMPARED = 64;

interface SlotPlan extends Omit<Arrangement, "places" | "middle"> {
  readonly places: ReadonlyMap<string, Place>;
}

export class RingSlots {
  /** The slot of the current or the last leader. */
  #middle: string | undefined;
  /** Uuids in slot order. The first leader leaves an empty slot when it moves to the middle. */
  #voters: (string | undefined)[] = [];
  #learners: (string | undefined)[] = [];
  readonly #all = new Set<string>();

  copy(): RingSlots {
    const copy = new RingSlots();
    copy.#middle = this.#middle;
    copy.#voters = [...this.#voters];
    copy.#learners = [...this.#learners];
    for (const uuid of this.#all) copy.#all.add(uuid);
    return copy;
  }

  /** Returns true if any slot has changed. */
  update(nodes: Nodes): boolean {
    if (this.#isOutdated(nodes)) {
      this.assign(nodes);
      return true;
    }
    return this.#setLeader(nodes);
  }

  /** Reassigns all places, without gaps. */
  assign(nodes: Nodes): void {
    this.#all.clear();
    for (const uuid of nodes.keys()) this.#all.add(uuid);
    const sorted = [...nodes.values()].toSorted(byName);
    const middle = leaderOf(nodes, this.#middle);
    const others = sorted.filter(({ uuid }) => uuid !== middle);
    this.#middle = middle;
    this.#voters = others.filter((node) => !isLearner(node)).map(({ uuid }) => uuid);
    this.#learners = others.filter(isLearner).map(({ uuid }) => uuid);
  }

  arrange(bounds: Size): SlotPlan {
    const arrangement = arrangeRings(this.#voters.length, this.#learners.length, bounds);
    const places = new Map<string, Place>();
    for (const [index, uuid] of [...this.#voters, ...this.#learners].entries()) {
      const place = arrangement.places[index];
      if (uuid !== undefined && place !== undefined) places.set(uuid, place);
    }
    const { middle, ...rest } = arrangement;
    if (this.#middle !== undefined && middle !== undefined) places.set(this.#middle, middle);
    return { ...rest, places };
  }

  #isOutdated(nodes: Nodes): boolean {
    for (const uuid of nodes.keys()) if (!this.#all.has(uuid)) return true;
    // A learner that became a voter.
    return this.#learners.some((uuid) => {
      const node = uuid === undefined ? undefined : nodes.get(uuid);
      return node !== undefined && isTakingPart(node) === "yes" && !isLearner(node);
    });
  }

  /** The new leader and the last one swap places. */
  #setLeader(nodes: Nodes): boolean {
    const leader = leaderOf(nodes, this.#middle);
    if (leader === undefined || leader === this.#middle) return false;
    for (const list of [this.#voters, this.#learners]) {
      const index = list.indexOf(leader);
      if (index !== -1) list[index] = this.#middle;
    }
    this.#middle = leader;
    return true;
  }
}

/** With several leaders, keeps the previous one or picks the one with the latest term. */
function leaderOf(nodes: Nodes, last: string | undefined): string | undefined {
  const before = last === undefined ? undefined : nodes.get(last);
  let best: ClusterNode | undefined;
  for (const node of nodes.values()) {
    if (!isLeading(node)) continue;
    if (best === undefined || termOf(node) > termOf(best)) best = node;
  }
  if (best === undefined) return before?.uuid;
  const isStillFirst = before !== undefined && isLeading(before) && termOf(before) >= termOf(best);
  return isStillFirst ? before.uuid : best.uuid;
}

function termOf({ raft }: ClusterNode): number {
  return raft?.term ?? 0;
}

export function byName(a: ClusterNode, b: ClusterNode): number {
  const [first, second] = [a, b].map((node) => node.commonName.slice(0, NAME_COMPARED));
  const order = compareNames(first ?? "", second ?? "");
  return order === 0 ? a.order - b.order : order;
}
