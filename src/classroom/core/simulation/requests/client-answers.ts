/** Gives clients the answers to their writes and reads. */

import type { LogEntry, NodeId } from "../../raft/index.ts";
import { noteGivenUp, noteRead, noteConfirmed } from "./request-answers.ts";
import { RandomGenerator } from "../world/random-generator.ts";
import { type Client, type Operation, commandIn, readContext } from "../world/operation.ts";
import { type HostDraft, type WorldDraft, emitFact, replaceClient } from "../world/draft.ts";
import { storedValue } from "../world/state-machine.ts";

/** Confirms a write to its client, if the node that applied the entry is the one that it asked. */
export function answerWrite(draft: WorldDraft, node: NodeId, entry: LogEntry): void {
  const command = commandIn(entry);
  if (command === undefined) return;
  const client = draft.clients.find(({ id }) => id === command.client);
  const pending = client?.pending;
  if (client === undefined || pending === undefined || pending.kind !== "write") return;
  if (pending.sequence !== command.sequence || pending.node !== node) return;
  finish(draft, client, "returned", { ...pending, returned: draft.now });
  noteConfirmed(draft, client, entry);
}

/** Answers reads whose index the state machine has reached. */
export function answerReads(draft: WorldDraft, host: HostDraft): void {
  const { id, machine, reads } = host;
  const waiting = reads.filter(({ index }) => index > machine.applied);
  if (waiting.length === reads.length) return;

  host.reads = waiting;
  for (const { context, index } of reads) {
    if (index > machine.applied) continue;
    const client = draft.clients.find((asking) => readContext(asking) === context);
    const pending = client?.pending;
    if (client === undefined || pending?.kind !== "read" || pending.node !== id) continue;
    const result = storedValue(machine, pending.key);
    const answered = { ...pending, returned: draft.now };
    const operation = result === undefined ? answered : { ...answered, result };
    finish(draft, client, "returned", operation);
    noteRead(draft, client, machine);
  }
}

/** A running host answers local reads at once, and a frozen one when it resumes. */
export function readLocally(draft: WorldDraft, host: HostDraft, client: Client): void {
  host.reads = [...host.reads, { context: readContext(client), index: 0 }];
  if (host.status === "running") answerReads(draft, host);
}

export function giveUp(draft: WorldDraft, client: Client): void {
  if (client.pending === undefined) return;
  finish(draft, client, "given-up", client.pending);
  noteGivenUp(draft, client);
}

/**
 * Ends the client's operation. A one-off client is then removed, and any other pauses before its
 * next operation.
 */
function finish(
  draft: WorldDraft,
  client: Client,
  type: "returned" | "given-up",
  operation: Operation,
): void {
  if (client.readsLocally !== true) emitFact(draft, { type, operation });
  if (client.isOneOff) return replaceClient(draft, client, undefined);
  const random = new RandomGenerator(client.randomState);
  const dueAt = draft.now + 1 + random.below(draft.setup.clients.pause);
  const { pending: _open, ...idle } = client;
  replaceClient(draft, client, { ...idle, dueAt, attempts: 0, randomState: random.state });
}
