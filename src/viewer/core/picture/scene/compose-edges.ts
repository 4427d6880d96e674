/**
 * Composes the wires of a large cluster: a plain line for each pair of nodes that exchanged
 * messages within `WIRE_MS`.
 */
import type { Instant } from "../../base/index.ts";
import type { Edges, EventLog } from "../../event-log/index.ts";
import type { PacketsInFlight } from "./packets-in-flight.ts";
import { EDGE_LEVEL, type Scene, createSceneEdges } from "./scene.ts";

/** How long a wire stays after its last message. */
const WIRE_MS = 2_000;
/** How long the loop of a node that sends to itself stays: as long as the message flies. */
const LOOP_MS = 600;

const THINNEST_FLOW = 3;
const FLOW_STEP = 2;
const WIDEST_FLOW = 19;

interface EdgeInput {
  readonly eventLog: EventLog;
  readonly at: Instant;
  readonly pairs: NodePairs;
  readonly nodeIndexOf: Int32Array;
  readonly flights: PacketsInFlight;
}

/** A wire is drawn fainter if one of its nodes has a smaller radius than this. */
const QUIET_RADIUS = 10;

/**
 * Writes the wires into `scene.edges`, and returns the instant at which the next one disappears.
 */
export function composeEdges(scene: Scene, input: EdgeInput): Instant {
  const { eventLog, at, pairs, nodeIndexOf, flights } = input;
  const { edges, nodes } = scene;
  const { lastAt } = eventLog.traffic.edges;
  const count = pairs.a.length;
  if (edges.from.length < count) Object.assign(edges, createSceneEdges(Math.max(64, count * 2)));
  const newest = new Float64Array(count).fill(-Infinity);
  const widest = new Uint8Array(count);
  for (let edge = 0; edge < pairs.pairOf.length; edge++) {
    const pair = pairs.pairOf[edge] ?? 0;
    newest[pair] = Math.max(newest[pair] ?? 0, lastAt[edge] ?? 0);
    widest[pair] = Math.max(widest[pair] ?? 0, flights.thinning[edge] ?? 0);
  }

  let next = Infinity;
  let n = 0;
  for (let pair = 0; pair < count; pair++) {
    const from = nodeIndexOf[pairs.a[pair] ?? 0] ?? -1;
    const to = nodeIndexOf[pairs.b[pair] ?? 0] ?? -1;
    if (from < 0 || to < 0) continue;

    const age = at - (newest[pair] ?? 0);
    const length = from === to ? LOOP_MS : WIRE_MS;
    if (age >= length) continue;

    next = Math.min(next, at + length - age);
    const isQuiet = Math.min(nodes.radii[from] ?? 0, nodes.radii[to] ?? 0) < QUIET_RADIUS;
    edges.from[n] = from;
    edges.to[n] = to;
    edges.level[n] = isQuiet ? EDGE_LEVEL.quiet : EDGE_LEVEL.usual;
    edges.flow[n] = flowWidth(widest[pair] ?? 0);
    n += 1;
  }

  edges.count = n;
  return next as Instant;
}

/**
 * The width of the band that shows how busy a wire is. One in 2^thinning packets is drawn, so the
 * band is one step wider for each doubling of the rate.
 */
function flowWidth(thinning: number): number {
  return thinning === 0 ? 0 : Math.min(WIDEST_FLOW, THINNEST_FLOW + FLOW_STEP * (thinning - 1));
}

/** Joins the two directed edges between two nodes into a pair, which is drawn as one line. */
export class NodePairs {
  /**
   * For each directed edge, the index of its pair in `a` and `b`, which hold the two nodes' ids.
   */
  readonly pairOf: number[] = [];
  readonly a: number[] = [];
  readonly b: number[] = [];
  readonly #pairs = new Map<number, number>();

  /** Adds the edges that are new; edges are never removed. */
  update(edges: Edges): void {
    const { pairOf, a, b } = this;
    for (let edge = pairOf.length; edge < edges.source.length; edge++) {
      const source = edges.source[edge] ?? 0;
      const target = edges.target[edge] ?? 0;
      const low = Math.min(source, target);
      const high = Math.max(source, target);
      const key = low * 0x1_0000_0000 + high;
      let pair = this.#pairs.get(key);
      if (pair === undefined) {
        pair = a.length;
        this.#pairs.set(key, pair);
        a.push(low);
        b.push(high);
      }

      pairOf.push(pair);
    }
  }
}

/** Hashes all that is visible of the wires, so that a caller can tell whether they changed. */
export function edgeSignature({ edges }: Scene): number {
  let hash = edges.count;
  for (let i = 0; i < edges.count; i++) {
    hash = Math.imul(hash ^ (edges.level[i] ?? 0), 0x01000193);
    hash = Math.imul(hash ^ (edges.flow[i] ?? 0), 0x01000193);
    hash = Math.imul(hash ^ (edges.from[i] ?? 0), 0x01000193);
    hash = Math.imul(hash ^ (edges.to[i] ?? 0), 0x01000193);
  }
  return hash;
}
