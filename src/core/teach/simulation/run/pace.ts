/** The speed of a cluster: Raft's timeouts, and latencies that match them. */

import { type Microseconds, milliseconds } from "../world/time.ts";

export interface ClusterPace {
  /** One tick of a node's clock. Timeouts are multiples of it. */
  readonly tick: Microseconds;
  readonly heartbeat: Microseconds;
  /** Election timeouts are random, from this to just under twice as long. */
  readonly election: Microseconds;
  /** The shortest latency of a message. */
  readonly latency: Microseconds;
  /** The latency can be longer by up to this. */
  readonly jitter: Microseconds;
  /** Duration of a disk write. */
  readonly diskLatency: Microseconds;
}

export const PACE_NAMES = ["paper", "pfsd", "classroom"] as const;

export type PaceName = (typeof PACE_NAMES)[number];

export const PACES: Readonly<Record<PaceName, ClusterPace>> = {
  /** The timeouts of the Raft paper, section 9.3, in a nationwide network. */
  paper: {
    tick: milliseconds(1),
    heartbeat: milliseconds(50),
    election: milliseconds(150),
    latency: milliseconds(5),
    jitter: milliseconds(15),
    diskLatency: milliseconds(2),
  },
  /** As in pfsd: a heartbeat per second, election timeouts of 3 to 6 seconds. */
  pfsd: {
    tick: milliseconds(10),
    heartbeat: milliseconds(1_000),
    election: milliseconds(3_000),
    latency: milliseconds(20),
    jitter: milliseconds(60),
    diskLatency: milliseconds(5),
  },
  /** Slow enough to follow each message by eye. */
  classroom: {
    tick: milliseconds(10),
    heartbeat: milliseconds(2_000),
    election: milliseconds(6_000),
    latency: milliseconds(700),
    jitter: milliseconds(600),
    diskLatency: milliseconds(100),
  },
};

/** Converts a time to ticks, at least one. */
export function ticksOf(pace: ClusterPace, time: Microseconds): number {
  return Math.max(1, Math.round(time / pace.tick));
}
