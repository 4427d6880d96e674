/** Counts events by kind, node and edge in flat arrays, because every event updates them. */
import type { Instant } from "../base/index.ts";

/** The most directed edges that are counted; events on further ones are listed, not drawn. */
const EDGE_LIMIT = 65_536;
export const NO_EDGE = 0xffff_ffff;
/** The `lastAt` of an edge on which nothing has arrived. */
export const NEVER_ARRIVED = -Infinity as Instant;

export interface TrafficCounts {
  /** Events by kind, indexed by the number of the kind. */
  readonly byKind: readonly number[];
  /** Events that a node sent and received, indexed by the number of its uuid. */
  readonly sent: readonly number[];
  readonly received: readonly number[];
  readonly edges: Edges;
}

/** Directed edges in the order of their first event, as parallel arrays. */
export interface Edges {
  readonly source: readonly number[];
  readonly target: readonly number[];
  readonly count: readonly number[];
  /** When the edge last carried a message that was delivered, or `NEVER_ARRIVED`. */
  readonly lastAt: readonly Instant[];
}

interface TrafficCounter {
  readonly traffic: TrafficCounts;
  count(source: number, target: number, kind: number): void;
  /**
   * Counts an event on its edge, and returns the edge; NO_EDGE if there is no room for it. `at` is
   * undefined for a message that was lost on its way.
   */
  countEdge(source: number, target: number, at: Instant | undefined): number;
  /** Removes an event from the counts, when the event log is cut. */
  uncount(source: number, target: number, kind: number, edge: number): void;
  /** The same array as `traffic.edges.lastAt`, but writable, so that a cut can correct it. */
  readonly lastAt: Instant[];
}

export function createTrafficCounter(): TrafficCounter {
  const byKind: number[] = [];
  const sent: number[] = [];
  const received: number[] = [];
  const source: number[] = [];
  const target: number[] = [];
  const count: number[] = [];
  const lastAt: Instant[] = [];
  const edgeOf = new Map<number, number>();

  return {
    traffic: { byKind, sent, received, edges: { source, target, count, lastAt } },
    count(from, to, kind) {
      byKind[kind] = (byKind[kind] ?? 0) + 1;
      sent[from] = (sent[from] ?? 0) + 1;
      received[to] = (received[to] ?? 0) + 1;
    },
    countEdge(from, to, at) {
      // Both ids have 16 bits, and an integer is the fastest map key.
      const key = (from << 16) | to;
      let edge = edgeOf.get(key);
      if (edge === undefined) {
        if (source.length >= EDGE_LIMIT) return NO_EDGE;
        edge = source.length;
        edgeOf.set(key, edge);
        source.push(from);
        target.push(to);
        count.push(0);
        lastAt.push(NEVER_ARRIVED);
      }

      count[edge] = (count[edge] ?? 0) + 1;
      if (at !== undefined) lastAt[edge] = at;
      return edge;
    },
    uncount(from, to, kind, edge) {
      byKind[kind] = (byKind[kind] ?? 0) - 1;
      sent[from] = (sent[from] ?? 0) - 1;
      received[to] = (received[to] ?? 0) - 1;
      if (edge !== NO_EDGE) count[edge] = (count[edge] ?? 0) - 1;
    },
    lastAt,
  };
}
