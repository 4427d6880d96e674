/**
 * When each packet leaves, and how long it flies. A real call takes a millisecond and its picture
 * much longer, so a packet waits until the preceding one in the other direction has landed.
 */
import { clamp } from "../../base/index.ts";
import { isLostAt, type EventLogColumns } from "../../stream/event-log/index.ts";

/** Long enough to follow with the eye. */
export const DEFAULT_FLIGHT_MS = 600;
/** A packet that had to wait catches up, but takes at least this long. */
const HURRIED_MS = 200;
/** The flight time of a routine packet whose reply is waiting for it. */
const AWAITED_MS = 250;
/** Two frames, so that every packet can be seen. */
const SHORTEST_MS = 34;
/** Longer flights are drawn as if they took this long. */
const LONGEST_MS = 10_000;
/** Skip an exchange that would be delayed by more than this. */
const LATE_MS = 1_500;
/** The delay limit for votes and rare events, which only a continuous storm reaches. */
const HOPELESS_MS = 10_000;
/** A lost packet ends at this share of its flight, so its cross is by the node that it misses. */
export const LOST_AT = 0.94;
/** The timetable remembers this many of the latest records. */
export const TIMED_RECORDS = 8_192;

/** How long a packet flies in the picture: its latency, or `DEFAULT_FLIGHT_MS` if unknown or 0. */
export function flightMsOf(latencyMs: number): number {
  return latencyMs > 0 ? clamp(latencyMs, SHORTEST_MS, LONGEST_MS) : DEFAULT_FLIGHT_MS;
}

/** The longest time ago at which a packet still in flight can have started. */
export function longestFlightMs(longestLatencyMs: number): number {
  return Math.max(DEFAULT_FLIGHT_MS, Math.min(longestLatencyMs, LONGEST_MS));
}

/** Routine packets hurry when there is a queue. Votes and rare events keep more of their time. */
function pace(waitMs: number, isAwaited: boolean, mustFly: boolean): number {
  if (mustFly) return Math.max(HURRIED_MS, DEFAULT_FLIGHT_MS - waitMs / 3);
  return Math.max(
    HURRIED_MS,
    (isAwaited || waitMs > 0 ? AWAITED_MS : DEFAULT_FLIGHT_MS) - waitMs / 2,
  );
}

/** One direction between two nodes. */
interface Lane {
  /** When the lane's last packet lands on screen, and when it really arrived. */
  landsAt: number;
  arrivesAt: number;
  /** The lane's last request was skipped because it was too late. */
  isSkipping: boolean;
  /** Its last packet kept another waiting, so the next one probably will. */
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

  /** Undefined for a record that is not in the timetable. */
  flightMs(seq: number): number | undefined {
    const slot = seq & (TIMED_RECORDS - 1);
    return this.#records[slot] === seq ? this.#flights[slot] : undefined;
  }

  /** Takes the events in their order. */
  add(columns: EventLogColumns, seq: number, isReply: boolean, mustFly: boolean): void {
    const index = seq & (columns.at.length - 1);
    const at = columns.at[index] ?? 0;
    const latency = columns.latency[index] ?? 0;
    const edge = columns.edge[index] ?? 0;
    this.#byEdge[edge] ??= this.#open(columns, index);
    const lane = this.#byEdge[edge];
    const { back } = lane;
    // If the source reports latencies, messages that really crossed also cross on screen.
    const follows = back !== undefined && (latency === 0 || (isReply && back.arrivesAt <= at));
    let wait = follows ? Math.max(0, back.landsAt - at) : 0;
    const flightMs = latency > 0 ? flightMsOf(latency) : pace(wait, lane.isAwaited, mustFly);
    lane.isAwaited = false;
    if (follows && wait > 0) back.isAwaited = true;
    const isLate = isReply
      ? follows && (back.isSkipping || wait > LATE_MS + DEFAULT_FLIGHT_MS)
      : wait > LATE_MS;
    const isSkipped = mustFly ? wait > HOPELESS_MS : isLate && wait > 0;
    if (!isReply) lane.isSkipping = isSkipped;
    if (isSkipped) wait = Infinity;
    else {
      this.longestWaitMs = Math.max(this.longestWaitMs, wait);
      if (!isLostAt(columns, index)) {
        lane.landsAt = Math.max(lane.landsAt, at + wait + flightMs);
        lane.arrivesAt = at + latency;
      }
    }
    this.#plan(seq, wait, flightMs);
  }

  /** The record gets no packet. */
  skip(seq: number): void {
    this.#plan(seq, Infinity, DEFAULT_FLIGHT_MS);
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
