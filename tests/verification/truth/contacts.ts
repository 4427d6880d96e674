/** Remembers when nodes last heard each other: others notice a broken connection late. */
import type { NodeId } from "#classroom/core/raft/index.ts";
import type { World } from "#classroom/core/simulation/index.ts";
import { LAST_NODE } from "./faults.ts";
import { canSend, canTalk, hasEnded } from "./truth.ts";

const PAIRS = (LAST_NODE + 1) ** 2;
/** One number for an ordered pair of nodes. */
const pairOf = (id: NodeId, other: NodeId): number => id * (LAST_NODE + 1) + other;

/** Heartbeats, or replies to them, between two looks at the world. */
const HEARTBEATS = 5;

export class Contacts {
  readonly #talkedAt = new Float64Array(PAIRS).fill(-Infinity);
  readonly #heardAt = new Float64Array(PAIRS).fill(-Infinity);
  readonly #counts = new Uint32Array(PAIRS);
  readonly #electionMs: number;

  /** `electionMs`: so often a candidate of that system asks for votes. */
  constructor(electionMs = Infinity) {
    this.#electionMs = electionMs;
  }

  look(world: World, ms: number): void {
    for (const { id } of world.hosts) {
      for (const other of world.hosts) {
        const pair = pairOf(id, other.id);
        // The connections of a dead process end at once.
        if (hasEnded(other)) {
          this.#talkedAt[pair] = -Infinity;
          this.#heardAt[pair] = -Infinity;
        } else if (id === other.id || canTalk(world, id, other.id)) {
          this.#talkedAt[pair] = ms;
          this.#hear(pair, ms, HEARTBEATS);
        } else if (canSend(world, other.id, id)) {
          // A node that hears nothing has nothing to reply to.
          const isAsking = other.raft.role !== "follower" && ms % this.#electionMs === 0;
          if (other.raft.role === "leader") {
            this.#hear(pair, ms, HEARTBEATS);
          } else if (isAsking) {
            this.#hear(pair, ms, 1);
          }
        }
      }
    }
  }

  #hear(pair: number, ms: number, messages: number): void {
    this.#heardAt[pair] = ms;
    this.#counts[pair] = (this.#counts[pair] ?? 0) + messages;
  }

  /** How long ago messages passed between the two in both directions. */
  age(id: NodeId, other: NodeId, ms: number): number {
    return ms - (this.#talkedAt[pairOf(id, other)] ?? -Infinity);
  }

  /** How long ago `id` got a message from `other`. */
  messageAge(id: NodeId, other: NodeId, ms: number): number {
    return ms - (this.#heardAt[pairOf(id, other)] ?? -Infinity);
  }

  /** How many it got. */
  count(id: NodeId, other: NodeId): number {
    return this.#counts[pairOf(id, other)] ?? 0;
  }
}
