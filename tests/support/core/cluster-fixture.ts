/** A cluster that tests feed with messages, with its timeline and history. */
import { TimelineHistory } from "../../../src/core/history/fold/index.ts";
import { instant } from "../../../src/core/base/index.ts";
import {
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  openDraft,
  markStale,
  reduce,
} from "../../../src/core/stream/cluster/index.ts";
import type { Message, DeliveryOutcome } from "../../../src/core/stream/protocol/index.ts";
import { createTimeline } from "../../../src/core/stream/timeline/index.ts";
import { type Incident } from "../../../src/core/history/incidents/index.ts";

interface Answer {
  readonly outcome?: DeliveryOutcome;
  readonly latencyMs?: number;
}

export function createClusterFixture(capacity?: number) {
  const timeline = createTimeline(capacity);
  const history = new TimelineHistory(timeline);
  let cluster = EMPTY_CLUSTER;
  const receive = (at: number, message: Message): void => {
    const draft = openDraft(cluster);
    apply(draft, message, instant(at), (change) => {
      timeline.appendNote(instant(at), { type: "change", change, sentence: "changed" });
    });
    cluster = closeDraft(draft);
    if (message.type === "event") timeline.appendEvent(instant(at), message);
  };
  const connection = (at: number, state: "open" | "lost" | "ended"): void => {
    timeline.appendNote(instant(at), { type: "connection", at: instant(at), state, sentence: "" });
    if (state === "open") cluster = markStale(cluster);
  };
  const nameOf = (uuid: string): string => cluster.nodes.get(uuid)?.commonName || uuid;
  return {
    timeline,
    history,
    receive,
    connection,
    nameOf,
    state(at: number, states: Readonly<Record<string, string>>): void {
      const nodes = Object.entries(states).map(([uuid, state]) => ({ uuid, state }));
      receive(at, { type: "state", nodes });
    },
    /** Applies a state without recording its changes. */
    receiveUnrecorded(at: number, states: Readonly<Record<string, string>>): void {
      const nodes = Object.entries(states).map(([uuid, state]) => ({ uuid, state }));
      cluster = reduce(cluster, { type: "state", nodes }, instant(at));
    },
    become(at: number, uuid: string, state: string): void {
      receive(at, { type: "nodechange", action: "update", node: { uuid, state } });
    },
    requestVote(
      at: number,
      source: string,
      target: string,
      outcome: DeliveryOutcome = "delivered",
    ): void {
      receive(at, { type: "event", source, target, details: "request-vote", outcome });
    },
    /** The reply arrives `latencyMs` later. */
    replyVote(at: number, source: string, target: string, more: Answer = {}): void {
      receive(at, { type: "event", source, target, details: "request-vote-reply", ...more });
    },
    incidentsUntil(now: number): readonly Incident[] {
      history.catchUp(instant(now), { cluster, until: timeline.next });
      return history.incidents;
    },
  };
}
