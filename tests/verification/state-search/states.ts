/** The states found so far. A state is a world with the messages that can arrive in it. */

import { type BitSet, BitSets } from "./bit-sets.ts";
import type { GraphVertex, GraphEdge } from "./graph-types.ts";
import { PriorityQueue } from "./priority-queue.ts";
import type { SmallWorld } from "./small-shape.ts";

/** States with the lowest priority number are visited first. `depth` is the number of moves. */
export type PriorityOf = (world: SmallWorld, depth: number) => number;

const NOWHERE = -1;

export class States {
  readonly #messages = new BitSets();
  readonly #vertices: number[] = [];
  /** The state and the edge that each was first reached from. */
  readonly #before: number[] = [];
  readonly #edges: (GraphEdge | undefined)[] = [];
  readonly #depths: number[] = [];
  readonly #priorities: number[] = [];
  readonly #priorityOf: PriorityOf;
  readonly #queue = new PriorityQueue();
  readonly #contained = new Set<number>();

  constructor(priorityOf: PriorityOf) {
    this.#priorityOf = priorityOf;
  }

  get length(): number {
    return this.#messages.length;
  }

  /** The next state to visit; undefined when none is left. */
  next(): number | undefined {
    let state = this.#queue.take();
    while (state !== undefined && this.#contained.delete(state)) state = this.#queue.take();
    return state;
  }

  /**
   * Ignores the state when the same world is known with all of these messages: everything that
   * could happen can happen there.
   */
  add(vertex: GraphVertex, messages: BitSet, before = NOWHERE, edge?: GraphEdge): void {
    const { sets, world } = vertex;
    for (const other of sets) if (this.#messages.isAmong(messages, other)) return;
    const depth = before === NOWHERE ? 0 : (this.#depths[before] ?? 0) + 1;
    const priority = this.#priorityOf(world, depth);
    let count = 0;
    for (const other of sets) {
      if (!this.#messages.holds(messages, other)) {
        sets[count] = other;
        count += 1;
      } else if ((this.#priorities[other] ?? 0) >= priority) {
        // It has not been visited yet, and no longer needs to be.
        this.#contained.add(other);
      }
    }

    sets.length = count;
    sets.push(this.length);
    this.#queue.put(this.length, priority);
    this.#priorities.push(priority);
    this.#depths.push(depth);
    this.#messages.push(messages);
    this.#vertices.push(vertex.number);
    this.#before.push(before);
    this.#edges.push(edge);
  }

  /** The number of the state's world. */
  vertexOf(state: number): number {
    return this.#vertices[state] ?? 0;
  }

  readMessages(state: number, into: BitSet): void {
    this.#messages.read(state, into);
  }

  /** The edges from the first state to this one. */
  edgesTo(state: number): readonly GraphEdge[] {
    const path: GraphEdge[] = [];
    let at = state;
    for (let edge = this.#edges[at]; edge !== undefined; edge = this.#edges[at]) {
      path.push(edge);
      at = this.#before[at] ?? 0;
    }
    return path.toReversed();
  }
}
