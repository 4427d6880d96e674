/**
 * The graph of all small worlds found, without the messages. The result of a move does not depend
 * on other messages in flight, so each edge is checked only once, however many sets of messages it
 * is taken with.
 */

import { requireValue } from "#viewer/core/base/index.ts";
import type { NodeId } from "#classroom/core/raft/index.ts";
import { ALL_MILESTONES, type Milestone, milestonesOf } from "./coverage.ts";
import { mirroredId } from "./symmetry-reduction.ts";
import type { GraphVertex, GraphEdge } from "./graph-types.ts";
import type { SmallWorld } from "./small-shape.ts";
import type { SimulatedViolation } from "#classroom/core/invariants/index.ts";
import type { BitSet } from "./bit-sets.ts";
import { type Bounds, type Move, firstWorld, applyMove, movesOf } from "./small-world.ts";
import { isStale } from "./stale-messages.ts";
import { Transitions } from "./transitions.ts";

export interface PlayedPath {
  readonly path: readonly Move[];
  readonly violation: SimulatedViolation | undefined;
}

export class StateGraph {
  readonly vertices: GraphVertex[] = [];
  readonly missing = new Set<Milestone>(ALL_MILESTONES);
  readonly #bounds: Bounds;
  readonly #transitions = new Transitions();
  readonly #known = new Map<string, GraphVertex>();

  constructor(bounds: Bounds) {
    this.#bounds = bounds;
    this.#vertexOf(firstWorld(bounds, this.#transitions));
  }

  delivery(vertex: GraphVertex, number: number): GraphEdge | "spent" | undefined {
    const { deliveries } = vertex;
    const known = deliveries.get(number);
    if (known !== undefined || deliveries.has(number)) return known;
    const made = this.#deliver(vertex, number);
    deliveries.set(number, made);
    return made;
  }

  edgesFrom(vertex: GraphVertex): readonly GraphEdge[] {
    vertex.edges ??= movesOf(vertex.world, this.#bounds).map((move) => this.#edge(vertex, move));
    return vertex.edges;
  }

  #deliver(vertex: GraphVertex, number: number): GraphEdge | "spent" | undefined {
    const message = this.#transitions.parts.message(number);
    const { world } = vertex;
    if (isStale(world, message, this.#bounds)) return "spent";
    if (this.missing.size === 0 && this.#isNothing(world, message.to, number)) return undefined;
    const edge = this.#edge(vertex, { type: "deliver", message, number });
    const isNothing = edge.to === vertex && edge.sent.length === 0 && edge.violation === undefined;
    return isNothing ? undefined : edge;
  }

  #isNothing({ nodes }: SmallWorld, to: NodeId, number: number): boolean {
    const checked = requireValue(nodes[to - 1], `node ${to}`);
    const known = this.#transitions.get(checked, number);
    return known !== undefined && known.after === checked && known.sent.length === 0;
  }

  #edge(vertex: GraphVertex, move: Move): GraphEdge {
    const after = applyMove(vertex.world, move, this.#transitions);
    for (const reached of milestonesOf(this.missing, vertex.world, move, after)) {
      this.missing.delete(reached);
    }

    const { sent, violation } = after;
    if (after.world === vertex.world) {
      return { move, to: vertex, isMirrored: false, sent, violation };
    }

    const mirrored = this.#mirrored(after.world);
    const isMirrored = isBefore(mirrored, after.world);
    const to = this.#vertexOf(isMirrored ? mirrored : after.world);
    return { move, to, isMirrored, sent, violation };
  }

  #mirrored(world: SmallWorld): SmallWorld {
    const { parts } = this.#transitions;
    const nodes = world.nodes.map((checked) => parts.mirroredNode(checked));
    nodes.sort((one, other) => one.id - other.id);
    return { ...world, nodes, history: parts.mirroredHistory(world.history) };
  }

  #vertexOf(world: SmallWorld): GraphVertex {
    const key = keyOf(world);
    let vertex = this.#known.get(key);
    if (vertex === undefined) {
      const number = this.vertices.length;
      vertex = { world, number, deliveries: new Map(), edges: undefined, sets: [] };
      this.#known.set(key, vertex);
      this.vertices.push(vertex);
    }
    return vertex;
  }

  /** Swaps nodes 2 and 3 in a set of messages. */
  mirrorMessages(messages: BitSet): void {
    const { parts } = this.#transitions;
    const numbers = messages.numbers();
    messages.clear();
    for (const number of numbers) messages.add(parts.mirroredMessage(number));
  }

  /**
   * Replays these edges without swapping ids. Returns the moves, and the violation of the last one.
   */
  playPath(edges: readonly GraphEdge[]): PlayedPath {
    let world = firstWorld(this.#bounds, this.#transitions);
    let violation: SimulatedViolation | undefined;
    let isMirrored = false;

    const path = edges.map((edge) => {
      const move = isMirrored ? this.#mirroredMove(edge.move) : edge.move;
      ({ world, violation } = applyMove(world, move, this.#transitions));
      isMirrored = isMirrored !== edge.isMirrored;
      return move;
    });

    return { path, violation };
  }

  #mirroredMove(move: Move): Move {
    if (move.type !== "deliver") return { ...move, node: mirroredId(move.node) };
    const { parts } = this.#transitions;
    const number = parts.mirroredMessage(move.number);
    return { ...move, number, message: parts.message(number) };
  }

  get first(): GraphVertex {
    return requireValue(this.vertices[0], "the first world");
  }
}

/** Which of two mirrored worlds represents both. */
function isBefore(one: SmallWorld, other: SmallWorld): boolean {
  for (let vertex = 0; vertex < one.nodes.length; vertex++) {
    const difference = (one.nodes[vertex]?.number ?? 0) - (other.nodes[vertex]?.number ?? 0);
    if (difference !== 0) return difference < 0;
  }
  return one.history.number < other.history.number;
}

/** Two characters for each number, which is exact up to 32 bits. */
function keyOf({ nodes, history, campaigns, writes, crashes, heartbeats }: SmallWorld): string {
  let key = "";
  for (const { number } of nodes) key += String.fromCharCode(number >>> 16, number & 0xffff);

  return (
    key +
    String.fromCharCode(
      history.number >>> 16,
      history.number & 0xffff,
      writes * 16 + crashes,
      heartbeats * 16 + campaigns,
    )
  );
}
