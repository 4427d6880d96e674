/** Recognises routine traffic by its rate and rhythm, and knows when the next heartbeat is due. */
import { isHeartbeat, usualKindOf, readsAsReply } from "#viewer/core/protocol/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";

/** A kind of message that comes more often than this per second is routine, like heartbeats. */
const READABLE_RATE = 30;
/**
 * An unknown kind of message is routine too, once it has come more than `count` times on one edge
 * at intervals of at most `intervalMs`. It then stays routine for `lastsMs`.
 */
const STEADY = { count: 3, intervalMs: 3_000, lastsMs: 60_000, mostEdges: 256 };
/** A heartbeat is on time within this multiple of its last interval. */
const JITTER = 1.5;

export interface KindTraffic {
  readonly isHeartbeat: boolean;
  readonly isReply: boolean;
  /**
   * For each edge, when this kind last came and how many times in a row. Tracked only for unknown
   * kinds.
   */
  readonly runs: Map<number, { at: number; count: number }> | undefined;
  /**
   * Until this instant the kind is routine on every edge, so that it stays routine after a change
   * of leader.
   */
  steadyUntil: number;
  /**
   * The second that is being counted, and this kind's number of messages in it and in the second
   * before.
   */
  second: number;
  count: number;
  before: number;
}

export class RoutineTraffic {
  /** When the next heartbeat is due. Silence until then doesn't count as a pause. */
  due = 0;
  /** The latest time at which a heartbeat of a steady rhythm is due, on any edge. */
  steadyUntil = 0;
  readonly #eventLog: EventLog;
  readonly #longestMs: number;
  readonly #kinds: KindTraffic[] = [];
  /** By edge: the instant of its last heartbeat, and until when the next one is on time. */
  readonly #beats: { at: number; due: number }[] = [];

  /** A heartbeat that comes more than `longestMs` after the last is never on time. */
  constructor(eventLog: EventLog, longestMs: number) {
    this.#eventLog = eventLog;
    this.#longestMs = longestMs;
  }

  /** Counts a message of this kind, and returns what is known of the kind. */
  count(kind: number, at: number): KindTraffic {
    this.#kinds[kind] ??= trafficOf(this.#eventLog.kinds.textOf(kind));
    const traffic = this.#kinds[kind];
    const second = Math.floor(at / 1_000);
    if (second !== traffic.second) {
      traffic.before = second === traffic.second + 1 ? traffic.count : 0;
      traffic.second = second;
      traffic.count = 0;
    }

    traffic.count += 1;
    return traffic;
  }

  /** Notes a heartbeat, and returns whether it came on time. */
  noteBeat(edge: number, at: number): boolean {
    this.#beats[edge] ??= { at, due: 0 };
    const beat = this.#beats[edge];
    const isOnTime = at <= beat.due;
    const allowedMs = Math.min((at - beat.at) * JITTER, this.#longestMs);

    // One long interval may be a stall, so the shorter of the last two counts.
    this.steadyUntil = Math.max(this.steadyUntil, at + Math.min(allowedMs, beat.due - beat.at));
    beat.due = at + allowedMs;
    this.due = beat.due;
    beat.at = at;

    return isOnTime;
  }
}

function trafficOf(kind: string): KindTraffic {
  return {
    isHeartbeat: isHeartbeat(kind),
    runs: usualKindOf(kind) === undefined ? new Map() : undefined,
    isReply: readsAsReply(kind),
    steadyUntil: -Infinity,
    second: 0,
    count: 0,
    before: 0,
  };
}

/** Counts a message of an unknown kind, and returns whether that kind is routine by now. */
export function isSteady(traffic: KindTraffic, edge: number, at: number): boolean {
  const { runs } = traffic;
  if (runs === undefined) return false;
  const run = runs.get(edge);
  const count = run !== undefined && at - run.at <= STEADY.intervalMs ? run.count + 1 : 1;
  if (run === undefined && runs.size === STEADY.mostEdges) runs.clear();
  runs.set(edge, { at, count });
  if (count > STEADY.count) traffic.steadyUntil = at + STEADY.lastsMs;
  return at < traffic.steadyUntil;
}

export function isTooFastToRead({ count, before }: KindTraffic): boolean {
  return Math.max(count, before) > READABLE_RATE;
}
