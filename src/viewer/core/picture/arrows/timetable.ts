/**
 * Schedules when each packet leaves, and how long it flies. A real message takes a millisecond, but
 * its packet flies much longer. To keep cause before effect, a packet waits until the preceding one
 * in the other direction has landed. In a running picture, the folder `order` plans the packets of
 * elections and writes, and the timetable follows those plans.
 */
import { clamp } from "../../base/index.ts";
import { isLostAt, type EventLog, type EventLogColumns } from "../../event-log/index.ts";

/** The flight time of a message whose latency is unknown: long enough to follow with the eye. */
export const DEFAULT_FLIGHT_MS = 600;
/** The shortest flight time of a packet that hurries because it had to wait. */
export const HURRIED_MS = 200;
/** The flight time of a routine packet whose reply is waiting for it. */
const AWAITED_MS = 250;
/**
 * The shortest flight time for a reported latency: two frames, so that every packet can be seen.
 */
const SHORTEST_MS = 34;
/** The longest flight time. A message with a higher latency is drawn as if it took this long. */
const LONGEST_MS = 10_000;
/**
 * A routine request that would have to wait longer than this is not drawn, and neither is its
 * reply.
 */
const LATE_MS = 1_500;
/**
 * Votes and rare events may wait this long before they are skipped. Only a continuous storm of them
 * reaches the limit.
 */
const HOPELESS_MS = 10_000;
/**
 * A lost packet ends at this fraction of its path, so that its cross is next to the node that it
 * fails to reach.
 */
export const LOST_AT = 0.94;
/** The timetable remembers this many of the latest records. */
export const TIMED_RECORDS = 8_192;
/** Traffic is a flood above `records` records within `ms`. */
const FLOOD = { records: 1_000, ms: 1_000 };

/** When a record is drawn. For a message, that is when its packet leaves. */
export interface RecordPlan {
  readonly shownAt: number;
  /** Absent for a change, and for a message whose packet is left out. */
  readonly flightMs?: number;
  /** The message is a step of an election or a write, rather than waiting for one. */
  readonly isStep?: true;
}

/** What the order of a running picture has decided. */
export interface Plans {
  /** Grows when plans are given up, so that what was made of them is out of date. */
  readonly jumps: number;
  /** It is undefined for a record that waits for no election and no write. */
  planOf(seq: number): RecordPlan | undefined;
}

/** Whether a record is part of a flood. Its packet then leaves at once, without a timetable. */
export function isFloodAt({ columns: { at }, first }: EventLog, seq: number): boolean {
  const mask = at.length - 1;
  const earlier = seq - FLOOD.records;
  return earlier >= first && (at[seq & mask] ?? 0) - (at[earlier & mask] ?? 0) < FLOOD.ms;
}

/** How long a packet flies in the picture: its latency, or `DEFAULT_FLIGHT_MS` if unknown or 0. */
export function flightMsOf(latencyMs: number): number {
  return latencyMs > 0 ? clamp(latencyMs, SHORTEST_MS, LONGEST_MS) : DEFAULT_FLIGHT_MS;
}

/** The longest time that any packet flies, given the longest latency in the event log. */
export function longestFlightMs(longestLatencyMs: number): number {
  return Math.max(DEFAULT_FLIGHT_MS, Math.min(longestLatencyMs, LONGEST_MS));
}

/**
 * Returns the flight time of a packet whose latency is unknown. Routine packets hurry when there is
 * a queue, while votes and rare events (`mustFly`) keep more of their time.
 */
function pace(waitMs: number, isAwaited: boolean, mustFly: boolean): number {
  if (mustFly) return Math.max(HURRIED_MS, DEFAULT_FLIGHT_MS - waitMs / 3);
  return Math.max(
    HURRIED_MS,
    (isAwaited || waitMs > 0 ? AWAITED_MS : DEFAULT_FLIGHT_MS) - waitMs / 2,
  );
}

/** The state of the traffic in one direction between two nodes. */
interface Lane {
  /** When the lane's last packet lands on screen, and when it really arrived. */
  landsAt: number;
  arrivesAt: number;
  /** The lane's last request was skipped because it was too late. */
  isSkipping: boolean;
  /**
   * The lane's last packet kept one in the other direction waiting, so the next one probably will
   * too.
   */
  isAwaited: boolean;
  back: Lane | undefined;
}

export class Timetable {
  longestWaitMs = 0;
  readonly #records = new Float64Array(TIMED_RECORDS).fill(-1);
  readonly #waits = new Float64Array(TIMED_RECORDS);
  readonly #flights = new Float64Array(TIMED_RECORDS);
  readonly #byEdge: (Lane | undefined)[] = [];
  readonly #byEnds = new Map<number, Lane>();

  /** Returns the delay before a packet leaves, or Infinity if it is skipped. */
  waitMs(seq: number): number {
    const slot = seq & (TIMED_RECORDS - 1);
    return this.#records[slot] === seq ? (this.#waits[slot] ?? 0) : 0;
  }

  /** Returns a packet's flight time, or undefined if its record is not in the timetable. */
  flightMs(seq: number): number | undefined {
    const slot = seq & (TIMED_RECORDS - 1);
    return this.#records[slot] === seq ? this.#flights[slot] : undefined;
  }

  /**
   * Schedules the packet of one event. Events must be added in order. `mustFly` is set for votes
   * and rare events.
   */
  add(columns: EventLogColumns, seq: number, isReply: boolean, mustFly: boolean): void {
    const index = seq & (columns.at.length - 1);
    const at = columns.at[index] ?? 0;
    const latency = columns.latency[index] ?? 0;
    const lane = this.#laneOf(columns, index);
    const { back } = lane;

    // Whether this packet waits for the opposite one to land. With reported latencies only a reply
    // does, so that messages that really crossed also cross on screen.
    const follows = back !== undefined && (latency === 0 || (isReply && back.arrivesAt <= at));
    const wait = follows ? Math.max(0, back.landsAt - at) : 0;
    const flightMs = latency > 0 ? flightMsOf(latency) : pace(wait, lane.isAwaited, mustFly);
    lane.isAwaited = false;
    if (follows && wait > 0) back.isAwaited = true;
    const isLate = isReply
      ? follows && (back.isSkipping || wait > LATE_MS + DEFAULT_FLIGHT_MS)
      : wait > LATE_MS;
    const isSkipped = mustFly ? wait > HOPELESS_MS : isLate && wait > 0;
    if (!isReply) lane.isSkipping = isSkipped;

    if (isSkipped) {
      this.skip(seq);
    } else {
      this.#fly(columns, seq, wait, flightMs);
    }
  }

  /** Schedules the packet of an event as the order has planned it. */
  addPlanned(columns: EventLogColumns, seq: number, { shownAt, flightMs }: RecordPlan): void {
    const index = seq & (columns.at.length - 1);
    this.#laneOf(columns, index).isSkipping = false;

    if (flightMs === undefined) {
      this.skip(seq);
    } else {
      this.#fly(columns, seq, shownAt - (columns.at[index] ?? 0), flightMs);
    }
  }

  /** Marks a record as one whose packet is not drawn. */
  skip(seq: number): void {
    this.#plan(seq, Infinity, DEFAULT_FLIGHT_MS);
  }

  #fly(columns: EventLogColumns, seq: number, wait: number, flightMs: number): void {
    this.#plan(seq, wait, flightMs);
    this.longestWaitMs = Math.max(this.longestWaitMs, wait);

    const index = seq & (columns.at.length - 1);
    if (isLostAt(columns, index)) return;

    const at = columns.at[index] ?? 0;
    const lane = this.#laneOf(columns, index);
    lane.landsAt = Math.max(lane.landsAt, at + wait + flightMs);
    lane.arrivesAt = at + (columns.latency[index] ?? 0);
  }

  #laneOf(columns: EventLogColumns, index: number): Lane {
    const edge = columns.edge[index] ?? 0;
    this.#byEdge[edge] ??= this.#open(columns, index);
    return this.#byEdge[edge];
  }

  #plan(seq: number, wait: number, flightMs: number): void {
    const slot = seq & (TIMED_RECORDS - 1);
    this.#records[slot] = seq;
    this.#waits[slot] = wait;
    this.#flights[slot] = flightMs;
  }

  #open(columns: EventLogColumns, index: number): Lane {
    const source = columns.source[index] ?? 0;
    const target = columns.target[index] ?? 0;
    const back = this.#byEnds.get((target << 16) | source);

    const lane = {
      landsAt: -Infinity,
      arrivesAt: -Infinity,
      isSkipping: false,
      isAwaited: false,
      back,
    };
    if (back !== undefined) back.back = lane;
    this.#byEnds.set((source << 16) | target, lane);

    return lane;
  }
}
