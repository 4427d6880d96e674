/**
 * Counts the messages up to the playhead. It stores checkpoints of the counts, so that a seek only
 * has to count from the nearest one.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import {
  NO_EDGE,
  isLostAt,
  RECORD,
  type EventLog,
  type TrafficCounts,
  NEVER_ARRIVED,
} from "#viewer/core/event-log/index.ts";

/** The number of records between two checkpoints. It is raised if there are many edges. */
const STEP = 16_384;
const EDGES_A_STEP = 8;

interface CountsAt {
  /** The counts cover all records before this sequence number. */
  next: number;
  readonly byKind: number[];
  readonly sent: number[];
  readonly received: number[];
  readonly count: number[];
  readonly lastAt: Instant[];
}

export class PastTraffic implements TrafficCounts {
  readonly #whole: EventLog;
  #counts: CountsAt = { next: 0, byKind: [], sent: [], received: [], count: [], lastAt: [] };
  /** Saved counts in order of time, about `#step` records apart. */
  #checkpoints: CountsAt[] = [];
  #step = STEP;
  #cuts = -1;

  constructor(whole: EventLog) {
    this.#whole = whole;
  }

  get byKind(): readonly number[] {
    return this.#counts.byKind;
  }

  get sent(): readonly number[] {
    return this.#counts.sent;
  }

  get received(): readonly number[] {
    return this.#counts.received;
  }

  get edges() {
    const { source, target } = this.#whole.traffic.edges;
    const { count, lastAt } = this.#counts;
    return { source, target, count, lastAt };
  }

  /** Counts the records before `next`. */
  moveTo(next: number): void {
    const { first } = this.#whole;
    if (this.#cuts !== this.#whole.cuts) {
      this.#begin();
    } else {
      this.#forget(first);
    }

    const nearest =
      this.#checkpoints.findLast((counts) => counts.next <= next) ?? this.#checkpoints[0];
    const here = this.#counts.next;
    if (nearest !== undefined && (next < here || nearest.next > here || here < first)) {
      this.#counts = copyOf(nearest);
    }

    while (this.#counts.next < next) this.#add();
    // Add empty counts for edges whose first message comes after the playhead.
    const { count, lastAt } = this.#counts;
    for (let edge = count.length; edge < this.#whole.traffic.edges.source.length; edge += 1) {
      count.push(0);
      lastAt.push(NEVER_ARRIVED);
    }
  }

  /**
   * Starts afresh with one checkpoint at the oldest record in memory. Its counts are those of the
   * records already dropped: all traffic minus the records in memory.
   */
  #begin(): void {
    const { traffic, first, next, cuts } = this.#whole;
    this.#cuts = cuts;
    this.#step = Math.max(STEP, traffic.edges.source.length * EDGES_A_STEP);

    const counts: CountsAt = {
      next: first,
      byKind: [...traffic.byKind],
      sent: [...traffic.sent],
      received: [...traffic.received],
      count: [...traffic.edges.count],
      lastAt: traffic.edges.count.map(() => NEVER_ARRIVED),
    };
    for (let seq = first; seq < next; seq += 1) this.#count(counts, seq, -1);
    this.#checkpoints = [counts];
    this.#counts = copyOf(counts);
  }

  /** Moves the first checkpoint to the oldest record, counting back from the second one. */
  #forget(first: number): void {
    if ((this.#checkpoints[0]?.next ?? 0) >= first) return;
    while ((this.#checkpoints[1]?.next ?? Infinity) <= first) this.#checkpoints.shift();
    const [before, after] = this.#checkpoints;
    if (before === undefined || after === undefined) {
      this.#begin();
      return;
    }

    // The first checkpoint may lack newer edges, so take the list of edges from the second.
    const lastAt = after.count.map((_, edge) => before.lastAt[edge] ?? NEVER_ARRIVED);
    const counts = { ...copyOf(after), next: first, lastAt };
    for (let seq = first; seq < after.next; seq += 1) this.#count(counts, seq, -1);
    this.#checkpoints[0] = counts;
  }

  #add(): void {
    const counts = this.#counts;
    this.#count(counts, counts.next, 1);
    counts.next += 1;
    const last = this.#checkpoints.at(-1);
    if (last !== undefined && counts.next >= last.next + this.#step) {
      this.#checkpoints.push(copyOf(counts));
    }
  }

  #count(counts: CountsAt, seq: number, by: number): void {
    const { columns } = this.#whole;
    const index = this.#whole.indexOf(seq);
    if (columns.record[index] !== RECORD.event) return;

    change(counts.byKind, columns.kind[index] ?? 0, by);
    change(counts.sent, columns.source[index] ?? 0, by);
    change(counts.received, columns.target[index] ?? 0, by);
    const edge = columns.edge[index] ?? NO_EDGE;
    if (edge === NO_EDGE) return;

    change(counts.count, edge, by);
    const hasPassed = !isLostAt(columns, index);
    if (by > 0 && hasPassed) counts.lastAt[edge] = instant(columns.at[index] ?? 0);
  }
}

function change(counts: number[], place: number, by: number): void {
  counts[place] = (counts[place] ?? 0) + by;
}

function copyOf({ next, byKind, sent, received, count, lastAt }: CountsAt): CountsAt {
  return {
    next,
    byKind: [...byKind],
    sent: [...sent],
    received: [...received],
    count: [...count],
    lastAt: [...lastAt],
  };
}
