/** Rebuilds the cluster after any number of a history's messages, from periodic copies. */
import { instant } from "#viewer/core/base/index.ts";
import type { TimedMessage } from "#diagnosis/core/logs/index.ts";
import {
  type Cluster,
  EMPTY_CLUSTER,
  assess,
  reduce,
  snapshotOf,
} from "#viewer/core/cluster/index.ts";
import type { StateMessage } from "#viewer/core/protocol/index.ts";

/** The interval, in messages, at which a copy of the cluster is kept. */
const STEP = 256;
/** The most messages that are resent just so that a page can date the last change of leader. */
const REPLAY_LIMIT = 2_000;

export class ClusterStates {
  readonly #messages: readonly TimedMessage[];
  readonly #kept: Cluster[] = [EMPTY_CLUSTER];

  /** `messages` may grow. If earlier ones change, the caller must call `forgetFrom`. */
  constructor(messages: readonly TimedMessage[]) {
    this.#messages = messages;
  }

  forgetFrom(place: number): void {
    this.#kept.length = Math.min(this.#kept.length, Math.floor(place / STEP) + 1);
  }

  after(count: number): StateMessage {
    let last = EMPTY_CLUSTER;
    this.#read(count, count, (cluster) => {
      last = cluster;
    });
    return snapshotOf(last);
  }

  /**
   * The index from which to resend messages, when those from `place` or `time` on have changed. It
   * goes back to before the last change of leadership, because a `state` doesn't say when that was.
   */
  replayFrom(place: number, time: number): number {
    const messages = this.#messages;
    let first = Math.min(place, messages.length);
    while (first > 0 && (messages[first - 1]?.at ?? 0) >= time) first -= 1;
    const end = first;
    for (let from = end; from > Math.max(0, end - REPLAY_LIMIT); from -= STEP) {
      let before: string | undefined;
      this.#read(Math.max(0, from - STEP), from, (cluster, count) => {
        const { leadership, claimants } = assess(cluster);
        const now = `${leadership} ${claimants.map(({ uuid }) => uuid).join()}`;
        if (now !== (before ?? now)) first = count - 1;
        before = now;
      });
      if (first < end) break;
    }

    // Messages of one instant stay together.
    while (first > 1 && messages[first - 1]?.at === messages[first]?.at) first -= 1;
    return end === 0 ? 0 : Math.max(1, first);
  }

  /** Calls `take` with the cluster after `from` messages, and after each further one up to `to`. */
  #read(from: number, to: number, take: (cluster: Cluster, count: number) => void): void {
    const kept = this.#kept;
    const start = Math.min(kept.length - 1, Math.floor(from / STEP));
    let cluster = kept[start] ?? EMPTY_CLUSTER;
    for (let count = start * STEP; ; count += 1) {
      if (count === kept.length * STEP) kept.push(cluster);
      if (count >= from) take(cluster, count);
      const timed = this.#messages[count];
      if (count >= to || timed === undefined) return;
      cluster = reduce(cluster, timed.message, instant(timed.at));
    }
  }
}
