/** Polls the members of a cluster, for the bridges to etcd, NATS and RabbitMQ. */
import { countOf } from "#viewer/core/base/index.ts";
import type { ProcessClock } from "../../shared/clock.ts";
import type { Bridge } from "./bridge.ts";
import type { ClusterFacts } from "./cluster-facts.ts";

export interface PolledCluster {
  /** Polls every member without a pending request. */
  readonly poll: () => readonly Promise<void>[];
  readonly facts: () => ClusterFacts;
  readonly close: () => void;
}

export interface PollSettings {
  readonly flags: { readonly every: number };
  readonly clock: ProcessClock;
}

/**
 * Makes a bridge that polls `cluster`. `describe` gets the member count, as 3 and as "3 members".
 */
export function createPollingBridge(
  cluster: PolledCluster,
  { flags, clock }: PollSettings,
  describe: (count: number, members: string) => Pick<Bridge, "origin" | "title" | "complaints">,
): Bridge {
  const facts = cluster.facts();
  const { length } = facts.members;
  let stop = (): void => {};

  return {
    ...describe(length, countOf(length, "member")),
    facts,
    watch(onFacts) {
      const onUpdate = (): void => onFacts(cluster.facts());
      stop = startPolling({ everyMs: flags.every, clock, poll: cluster.poll, onUpdate });
    },
    close() {
      stop();
      cluster.close();
    },
  };
}

interface PollOptions {
  /** Milliseconds from the start of one round to the next. */
  readonly everyMs: number;
  readonly clock: ProcessClock;
  /** Starts a round's requests. Each promise resolves with the result stored and never rejects. */
  readonly poll: () => readonly Promise<void>[];
  /** Called when a round is complete, after `TIMEOUT_MS`, and for each response after that. */
  readonly onUpdate: () => void;
}

/** After this time a round is reported without the slower members. */
const TIMEOUT_MS = 50;

/** Starts polling at once. Returns a function that stops it. */
export function startPolling({ everyMs, clock, poll, onUpdate }: PollOptions): () => void {
  let isOver = false;
  let undoNext = (): void => {};
  let cancelTimeout = (): void => {};

  const round = (): void => {
    const began = clock.now();
    const answers = poll();
    let isReported = false;

    const report = (): void => {
      cancelTimeout();
      if (isReported || isOver) return;
      isReported = true;
      onUpdate();
      if (isOver) return;
      // Rounds that were missed while the machine slept are skipped.
      undoNext = clock.after(Math.max(0, began + everyMs - clock.now()), round);
    };

    cancelTimeout = clock.after(TIMEOUT_MS, report);
    // Reports a late response at once instead of with the next round.
    for (const answer of answers) {
      void answer.then(() => {
        if (isReported && !isOver) onUpdate();
      });
    }

    void Promise.all(answers).then(report);
  };

  round();
  return () => {
    isOver = true;
    undoNext();
    cancelTimeout();
  };
}
