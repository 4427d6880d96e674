/** Watches a cluster only for as long as it takes to tell whether it is healthy. */
import { type Message, encode } from "../../src/core/stream/protocol/index.ts";
import type { Clock } from "../shared/clock.ts";
import type { Bridge } from "./bridge.ts";
import { createFactsReporter, stateMessageOf } from "./bridge-messages.ts";
import { isLeader } from "./cluster-facts.ts";
import { createDoubtWatch } from "./problems/doubts.ts";

export interface LookOptions {
  readonly clock: Clock;
  readonly stop: AbortSignal;
  /** Watches for exactly this long. */
  readonly forMs?: number | undefined;
  readonly onText: (text: string) => void;
}

/** By then a member that doesn't answer counts as silent. */
const LEAST_MS = 1_000;
/** By then etcd's members know whom they have lost. */
const TROUBLE_MS = 4_500;
/** A NATS leader loses a member after 5 s, and a follower is behind after as many. */
const MOST_MS = 6_500;

/** Sends what the bridge's exporter would, and closes the bridge. */
export function lookAt(bridge: Bridge, { clock, stop, forMs, onText }: LookOptions): Promise<void> {
  const { origin } = bridge;
  let { facts } = bridge;
  const began = clock.now();
  const reporter = createFactsReporter(facts, origin, true);
  const doubtIn = createDoubtWatch();
  const send = (message: Message): void => onText(encode(message));
  const lasting = () => reporter.problems().filter(({ until }) => until === undefined);
  let doubt = doubtIn(facts);
  send(stateMessageOf(facts, origin, reporter.problems()));
  return new Promise((resolve) => {
    const end = (): void => {
      cancel();
      stop.removeEventListener("abort", end);
      bridge.close();
      reporter.messagesFor(facts, true).forEach(send);
      if (doubt !== undefined && lasting().length === 0 && facts.members.some(isLeader))
        send(stateMessageOf(facts, { ...origin, doubt }, reporter.problems()));
      resolve();
    };
    const cancel = clock.after(stop.aborted ? 0 : (forMs ?? MOST_MS), end);
    stop.addEventListener("abort", end);
    bridge.watch((now) => {
      facts = now;
      doubt = doubtIn(facts);
      reporter.messagesFor(facts).forEach(send);
      const isProven = lasting().some(({ confidence }) => confidence === "proven");
      const neededMs = doubt === undefined ? LEAST_MS : isProven ? TROUBLE_MS : MOST_MS;
      if (clock.now() - began >= (forMs ?? neededMs)) end();
    });
  });
}
