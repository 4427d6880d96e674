/**
 * Finds the packets in flight on each edge and chooses which ones are drawn. A flood can have a
 * hundred thousand in flight, so where possible a frame reads only the records that started or
 * landed since the last frame.
 */
import type { Instant } from "../../base/index.ts";
import {
  type EventLogColumns,
  NO_EDGE,
  isLostAt,
  RECORD,
  type EventLog,
} from "../../event-log/index.ts";
import {
  DEFAULT_FLIGHT_MS,
  LOST_AT,
  type RecentTraffic,
  TIMED_RECORDS,
  flightMsOf,
  longestFlightMs,
} from "../arrows/index.ts";
import type { PacketPaths } from "./packet-paths.ts";

/**
 * In light traffic, the packet of a reply waits until the packet of its request has arrived. This
 * is the limit of light traffic, in recent records of the event log. Above it no packet waits.
 */
const ORDERED_RECORDS = 1_024;

/**
 * The most packets that are drawn on one edge. If it has more, only every second, fourth, … is
 * drawn, which we call thinning.
 */
const READABLE = 12;
/** The most packets that are drawn in all. */
export const MAX_PACKETS = 20_000;
/** The most records that are read for one frame. */
const RECORDS_READ = 400_000;
const SMALLEST = 256;

export interface FlightInput {
  readonly eventLog: EventLog;
  readonly at: Instant;
  readonly paths: PacketPaths;
  readonly hidden: Uint8Array;
}

export class PacketsInFlight {
  /** For each edge, how strongly it is thinned: one in 2^thinning of its packets is drawn. */
  thinning = new Uint8Array(0);
  inFlight = 0;
  drawnCount = 0;
  /**
   * The next instant at which a waiting packet leaves. A packet waits for the one that it answers
   * to land.
   */
  nextDepartureAt = Infinity;
  #isOrdered = false;
  readonly traffic: RecentTraffic;
  /** Packets in flight by edge, drawn or not. */
  #count = new Uint32Array(0);
  /**
   * The sequence numbers of the records that may be drawn, stored from `#first` to `#last`. They
   * are thinned by `#candidateThinning`, which keeps more than `thinning` does.
   */
  #candidates = new Float64Array(SMALLEST);
  #first = 0;
  #last = 0;
  #candidateThinning = new Uint8Array(0);
  /** The range of records that was in flight at the last update. */
  #begin = 0;
  #end = -1;
  #hidden: Uint8Array | undefined;
  #lanesVersion = -1;
  /**
   * The sequence number of the last lost message. Lost packets end early, so the counts can't be
   * updated incrementally while one is in flight.
   */
  #lastLost = -1;

  constructor(traffic: RecentTraffic) {
    this.traffic = traffic;
  }

  /**
   * The sequence numbers of the records that may be drawn, oldest first. `isThinnedOut` decides
   * which of them are.
   */
  get candidates(): Float64Array {
    return this.#candidates.subarray(this.#first, this.#last);
  }

  /** Returns the delay before a packet leaves, or Infinity if it is skipped. */
  waitMs(seq: number): number {
    return this.#isOrdered ? this.traffic.timetable.waitMs(seq) : 0;
  }

  flightMs(seq: number): number {
    const { timetable, eventLog } = this.traffic;
    const planned = this.#isOrdered ? timetable.flightMs(seq) : undefined;
    return planned ?? flightMsOf(eventLog.columns.latency[eventLog.indexOf(seq)] ?? 0);
  }

  /** Like `flightProgress`, but follows the timetable. Negative while the packet waits. */
  progress(columns: EventLogColumns, seq: number, index: number, at: number): number {
    if (!this.#isOrdered) return flightProgress(columns, index, at);
    return flightProgress(columns, index, at - this.waitMs(seq), this.flightMs(seq));
  }

  update(input: FlightInput): void {
    const { eventLog, at, paths, hidden } = input;
    const end = eventLog.seqAt((at + 0.001) as Instant);
    const since = (at - longestFlightMs(eventLog.longestLatency)) as Instant;
    const recent = eventLog.seqAt((since - DEFAULT_FLIGHT_MS) as Instant);
    const wasOrdered = this.#isOrdered;
    this.#isOrdered = end - recent <= ORDERED_RECORDS;
    this.nextDepartureAt = Infinity;
    const waitingSince = (since - this.traffic.timetable.longestWaitMs) as Instant;
    const begin = this.#isOrdered
      ? Math.max(eventLog.seqAt(waitingSince), end - TIMED_RECORDS)
      : Math.max(eventLog.seqAt(since), end - RECORDS_READ);
    const lanesCount = eventLog.traffic.edges.source.length;
    this.#ensure(lanesCount);

    const isNext =
      !(wasOrdered || this.#isOrdered) &&
      eventLog.longestLatency === 0 &&
      this.#lastLost < this.#begin &&
      this.#begin >= eventLog.first &&
      begin >= this.#begin &&
      begin <= this.#end &&
      end >= this.#end &&
      this.#hidden === hidden &&
      this.#lanesVersion === paths.version;
    if (isNext) {
      this.#countRecords(input, this.#begin, begin, -1);
      this.#countRecords(input, this.#end, end, 1);
    } else {
      this.#count.fill(0);
      this.#lastLost = -1;
      this.#countRecords(input, begin, end, 1);
    }

    this.#setThinning(lanesCount);
    if (isNext && this.#areCandidatesEnough(lanesCount)) {
      this.#moveOn(input, begin, end);
    } else {
      this.#collect(input, begin, end, lanesCount);
    }

    this.#begin = begin;
    this.#end = end;
    this.#hidden = hidden;
    this.#lanesVersion = paths.version;
  }

  #ensure(lanes: number): void {
    if (this.#count.length >= lanes) return;
    const capacity = Math.max(64, lanes * 2);
    const count = this.#count;
    const thinning = this.thinning;
    const candidateThinning = this.#candidateThinning;
    this.#count = new Uint32Array(capacity);
    this.thinning = new Uint8Array(capacity);
    this.#candidateThinning = new Uint8Array(capacity);
    this.#count.set(count);
    this.thinning.set(thinning);
    this.#candidateThinning.set(candidateThinning);
  }

  /**
   * Adds the records from `from` to `to` to their edges' counts (`step` 1), or subtracts them
   * because they have landed (`step` -1).
   */
  #countRecords(
    { eventLog, at, paths, hidden }: FlightInput,
    from: number,
    to: number,
    step: number,
  ): void {
    const { columns } = eventLog;
    const { visible } = paths;
    const count = this.#count;
    const isPlain = eventLog.longestLatency === 0 && !this.#isOrdered;
    const mask = columns.at.length - 1;
    for (let seq = from; seq < to; seq++) {
      const index = seq & mask;
      const edge = columns.edge[index] ?? NO_EDGE;
      if (edge === NO_EDGE || columns.record[index] !== RECORD.event) continue;
      if (visible[edge] !== 1 || hidden[columns.kind[index] ?? 0] === 1) continue;

      const isLost = isLostAt(columns, index);
      if (isLost) this.#lastLost = seq;
      const waitMs = this.waitMs(seq);
      const leavesAt = (columns.at[index] ?? 0) + waitMs;
      if (waitMs > 0 && leavesAt > at) {
        this.nextDepartureAt = Math.min(this.nextDepartureAt, leavesAt);
        continue;
      }

      // Without latencies every record in the range is in flight, unless it was lost.
      if ((isPlain && !isLost) || this.progress(columns, seq, index, at) < 1) {
        count[edge] = (count[edge] ?? 0) + step;
      }
    }
  }

  #setThinning(lanes: number): void {
    const { thinning } = this;
    const count = this.#count;
    let inFlight = 0;
    let drawn = 0;
    for (let edge = 0; edge < lanes; edge++) {
      const n = count[edge] ?? 0;
      const step = n <= READABLE ? 0 : Math.ceil(Math.log2(n / READABLE));
      thinning[edge] = step;
      inFlight += n;
      drawn += drawnOf(n, step);
    }

    if (drawn > MAX_PACKETS) {
      const more = Math.ceil(Math.log2(drawn / MAX_PACKETS));
      drawn = 0;
      for (let edge = 0; edge < lanes; edge++) {
        const n = count[edge] ?? 0;
        if (n > 0) thinning[edge] = (thinning[edge] ?? 0) + more;
        drawn += drawnOf(n, thinning[edge] ?? 0);
      }
    }

    this.inFlight = inFlight;
    this.drawnCount = drawn;
  }

  /**
   * Whether the list of candidates can be reused: it must include all packets to be drawn, and not
   * too many others.
   */
  #areCandidatesEnough(lanes: number): boolean {
    const { thinning } = this;
    const candidateThinning = this.#candidateThinning;
    for (let edge = 0; edge < lanes; edge++) {
      const step = thinning[edge] ?? 0;
      const candidateStep = candidateThinning[edge] ?? 0;
      if (step < candidateStep || step > candidateStep + 2) return false;
    }
    return true;
  }

  /**
   * Updates the candidates: removes the records that have landed, and adds those that started since
   * the last frame.
   */
  #moveOn(input: FlightInput, begin: number, end: number): void {
    while (this.#first < this.#last && (this.#candidates[this.#first] ?? 0) < begin) {
      this.#first += 1;
    }
    this.#addCandidates(input, this.#end, end);
  }

  #collect(input: FlightInput, begin: number, end: number, lanes: number): void {
    // Keep twice the candidates needed, so that a fluctuating count doesn't force a full rescan.
    for (let edge = 0; edge < lanes; edge++) {
      this.#candidateThinning[edge] = Math.max(0, (this.thinning[edge] ?? 0) - 1);
    }
    this.#first = 0;
    this.#last = 0;
    this.#addCandidates(input, begin, end);
  }

  #addCandidates({ eventLog, paths, hidden }: FlightInput, from: number, to: number): void {
    const { columns } = eventLog;
    const { visible } = paths;
    const candidateThinning = this.#candidateThinning;
    const mask = columns.at.length - 1;
    for (let seq = from; seq < to; seq++) {
      const index = seq & mask;
      const edge = columns.edge[index] ?? NO_EDGE;
      if (edge === NO_EDGE || columns.record[index] !== RECORD.event) continue;
      if (visible[edge] !== 1 || hidden[columns.kind[index] ?? 0] === 1) continue;
      if (isThinnedOut(columns.ordinal[index] ?? 0, candidateThinning[edge] ?? 0)) continue;
      if (this.#last === this.#candidates.length) this.#makeRoom();
      this.#candidates[this.#last] = seq;
      this.#last += 1;
    }
  }

  #makeRoom(): void {
    const live = this.candidates;
    const isHalfFree = live.length <= this.#candidates.length / 2;
    const next = isHalfFree ? this.#candidates : new Float64Array(this.#candidates.length * 2);
    next.set(live);
    this.#candidates = next;
    this.#first = 0;
    this.#last = live.length;
  }
}

/**
 * How far a packet has flown at `at`: 0 at its start, and 1 or more once it has landed or is lost.
 */
export function flightProgress(
  columns: EventLogColumns,
  index: number,
  at: number,
  flightMs = flightMsOf(columns.latency[index] ?? 0),
): number {
  const done = (at - (columns.at[index] ?? 0)) / flightMs;
  return isLostAt(columns, index) && done > LOST_AT ? 1 : done;
}

function drawnOf(count: number, thinning: number): number {
  return thinning === 0 ? count : Math.ceil(count / 2 ** thinning);
}

/**
 * Whether thinning drops a record, given its position among the events of its edge. One in
 * 2^thinning is kept, picked by a golden-ratio hash, because keeping every second one would hide a
 * kind that alternates with another. A record that is kept is also kept at every lower thinning.
 */
export function isThinnedOut(ordinal: number, thinning: number): boolean {
  return thinning !== 0 && Math.imul(ordinal, 0x9e3779b1) >>> (32 - thinning) !== 0;
}
