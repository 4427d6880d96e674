/** Visits every world that can be reached within the bounds, and checks each. */

import { requireValue } from "#viewer/core/base/index.ts";
import type { SimulatedViolation } from "#classroom/core/invariants/index.ts";
import { StateGraph, type PlayedPath } from "./state-graph.ts";
import { BitSet } from "./bit-sets.ts";
import { ALL_MILESTONES, type Milestone } from "./coverage.ts";
import type { GraphVertex, GraphEdge } from "./graph-types.ts";
import type { Bounds, Move } from "./small-world.ts";
import { States, type PriorityOf } from "./states.ts";
import { NEAREST_FIRST } from "./visit-order.ts";

interface Exploration {
  /** Number of worlds, without the messages in flight. */
  readonly worlds: number;
  /** Number of combinations of a world and its messages. */
  readonly states: number;
  readonly moves: number;
  readonly milestones: readonly Milestone[];
  readonly violation: SimulatedViolation | undefined;
  /** The moves that lead to the violation. */
  readonly path: readonly Move[];
  /** Whether everything was visited. */
  readonly complete: boolean;
}

const NOTHING_FELL: PlayedPath = { path: [], violation: undefined };
const PROGRESS_INTERVAL = 100_000;

/** `onProgress` is called now and then with the number of states. */
export function explore(
  bounds: Bounds,
  maxStates: number,
  priorityOf: PriorityOf = NEAREST_FIRST,
  onProgress?: (states: number) => void,
): Exploration {
  const graph = new StateGraph(bounds);
  const states = new States(priorityOf);
  const messages = new BitSet();
  let visited = 0;
  let moves = 0;

  const result = (complete: boolean, violating: PlayedPath = NOTHING_FELL): Exploration => {
    const milestones = ALL_MILESTONES.filter((milestone) => !graph.missing.has(milestone));
    const worlds = graph.vertices.length;
    return { ...violating, worlds, states: visited, moves, milestones, complete };
  };

  states.add(graph.first, messages);
  for (let at = states.next(); at !== undefined; at = states.next()) {
    if (visited >= maxStates) return result(false);
    visited++;
    if (visited % PROGRESS_INTERVAL === 0) onProgress?.(visited);
    const vertex = requireValue(graph.vertices[states.vertexOf(at)], "the world of a state");
    states.readMessages(at, messages);

    for (const edge of edgesFrom(graph, vertex, messages)) {
      if (edge.violation !== undefined) {
        return result(false, graph.playPath([...states.edgesTo(at), edge]));
      }

      if (edge.to === vertex) continue;
      moves++;
      states.readMessages(at, messages);
      for (const number of edge.sent) messages.add(number);
      if (edge.isMirrored) graph.mirrorMessages(messages);
      settle(graph, edge.to, messages);
      states.add(edge.to, messages, at, edge);
    }
  }

  return result(true);
}

function edgesFrom(graph: StateGraph, vertex: GraphVertex, messages: BitSet): readonly GraphEdge[] {
  const edges = [...graph.edgesFrom(vertex)];
  for (const number of messages.numbers()) {
    const edge = graph.delivery(vertex, number);
    if (edge !== undefined && edge !== "spent") edges.push(edge);
  }
  return edges;
}

/**
 * Removes messages that can no longer have an effect. Also delivers messages at once that only
 * cause replies, since an additional message in flight never rules anything out.
 */
function settle(graph: StateGraph, vertex: GraphVertex, messages: BitSet): void {
  const unsettled = messages.numbers();
  for (const number of unsettled) {
    const edge = graph.delivery(vertex, number);
    if (edge === "spent") messages.delete(number);
    if (edge === undefined || edge === "spent" || edge.to !== vertex) continue;
    for (const result of edge.sent) {
      if (messages.has(result) || graph.delivery(vertex, result) === "spent") continue;
      messages.add(result);
      unsettled.push(result);
    }
  }
}
