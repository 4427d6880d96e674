/** Remembers when two nodes could last talk: others notice a broken connection late. */
import type { NodeId } from "../../src/core/raft/index.ts";
import type { World } from "../../src/core/simulation/index.ts";
import { canTalk } from "./truth.ts";

/** One number for an ordered pair of nodes, of which there are at most seven. */
const pairOf = (id: NodeId, other: NodeId): number => id * 8 + other;

export class Contacts {
  readonly #lastAt = new Float64Array(64).fill(-Infinity);
  readonly #counts = new Uint32Array(64);

  look(world: World, ms: number): void {
    for (const { id } of world.hosts) {
      for (const { id: other, status } of world.hosts) {
        // The connections of a dead process end at once.
        if (status === "stopped") this.#lastAt[pairOf(id, other)] = -Infinity;
        else if (id === other || canTalk(world, id, other)) {
          this.#lastAt[pairOf(id, other)] = ms;
          this.#counts[pairOf(id, other)] = this.count(id, other) + 1;
        }
      }
    }
  }

  /** How long ago `id` heard from `other`. */
  age(id: NodeId, other: NodeId, ms: number): number {
    return ms - (this.#lastAt[pairOf(id, other)] ?? -Infinity);
  }

  /** How often it did. */
  count(id: NodeId, other: NodeId): number {
    return this.#counts[pairOf(id, other)] ?? 0;
  }
}
