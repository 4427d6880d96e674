/** A cluster that tests feed with messages, with its event log and history. */
import { EventLogHistory } from "#workbench/core/history/intake/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import {
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  openDraft,
  markStale,
  reduce,
} from "#viewer/core/cluster/index.ts";
import type { Message, DeliveryOutcome } from "#viewer/core/protocol/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { type Incident } from "#workbench/core/history/detect/incidents/index.ts";

interface Answer {
  readonly outcome?: DeliveryOutcome;
  readonly latencyMs?: number;
}

export function createClusterFixture(capacity?: number) {
  const eventLog = createEventLog(capacity);
  const history = new EventLogHistory(eventLog);
  let cluster = EMPTY_CLUSTER;

  const receive = (at: number, message: Message): void => {
    const draft = openDraft(cluster);
    apply(draft, message, instant(at), (change) => {
      eventLog.appendNote(instant(at), { type: "change", change, sentence: "changed" });
    });
    cluster = closeDraft(draft);
    if (message.type === "event") eventLog.appendEvent(instant(at), message);
  };

  const connection = (at: number, state: "open" | "lost" | "ended"): void => {
    eventLog.appendNote(instant(at), { type: "connection", at: instant(at), state, sentence: "" });
    if (state === "open") cluster = markStale(cluster);
  };

  const nameOf = (uuid: string): string => cluster.nodes.get(uuid)?.commonName || uuid;
  return {
    eventLog,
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
      history.catchUp(instant(now), { cluster, until: eventLog.next });
      return history.incidents;
    },
  };
}
