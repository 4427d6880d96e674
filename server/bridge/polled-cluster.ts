/** Polls the members of a cluster, for the bridges to etcd, NATS and RabbitMQ. */
import { countOf } from "../../src/core/base/index.ts";
import type { Clock } from "../shared/clock.ts";
import type { Bridge } from "./bridge.ts";
import { startPolling } from "./client/poll-loop.ts";
import type { ClusterFacts } from "./cluster-facts.ts";

export interface PolledCluster {
  /** Polls every member without a pending request. */
  readonly poll: () => readonly Promise<void>[];
  readonly facts: () => ClusterFacts;
  readonly close: () => void;
}

export interface PollSettings {
  readonly flags: { readonly every: number };
  readonly clock: Clock;
}

/** `describe` gets the number of members, also as text. */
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
