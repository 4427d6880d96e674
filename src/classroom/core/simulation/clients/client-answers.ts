/** Gives clients the answers to their writes and reads. */

import type { LogEntry, NodeId } from "../../raft/index.ts";
import { noteGivenUp, noteRead, noteSaved } from "../requests/request-answers.ts";
import type { Host } from "../world/host.ts";
import { RandomGenerator } from "../world/random-generator.ts";
import { type Client, type Operation, commandIn, readContext } from "./operation.ts";
import { type HostDraft, type WorldDraft, emitFact, replaceClient } from "../world/draft.ts";
import { storedValue } from "../world/state-machine.ts";

/** The node has applied the entry. The client gets its answer if it asked this node. */
export function answerWrite(draft: WorldDraft, node: NodeId, entry: LogEntry): void {
  const command = commandIn(entry);
  if (command === undefined) return;
  const client = draft.clients.find(({ id }) => id === command.client);
  const pending = client?.pending;
  if (client === undefined || pending === undefined || pending.kind !== "write") return;
  if (pending.sequence !== command.sequence || pending.node !== node) return;
  finish(draft, client, "returned", { ...pending, returned: draft.now });
  noteSaved(draft, client, entry);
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
export function answerLocalReads(draft: WorldDraft, { id, status, machine }: Host): void {
  if (status !== "running") return;
  const readers = draft.clients.filter((each) => each.readsLocally && each.pending?.node === id);
  for (const client of readers) {
    replaceClient(draft, client, undefined);
    noteRead(draft, client, machine);
  }
}

export function giveUp(draft: WorldDraft, client: Client): void {
  if (client.pending === undefined) return;
  if (client.readsLocally === true) replaceClient(draft, client, undefined);
  else finish(draft, client, "given-up", client.pending);
  noteGivenUp(draft, client);
}

/**
 * Ends the operation. One that was given up may have happened or not. The client pauses before its
 * next operation; one with a single operation is removed.
 */
function finish(
  draft: WorldDraft,
  client: Client,
  type: "returned" | "given-up",
  operation: Operation,
): void {
  emitFact(draft, { type, operation });
  if (client.isOneOff) return replaceClient(draft, client, undefined);
  const random = new RandomGenerator(client.randomState);
  const dueAt = draft.now + 1 + random.below(draft.setup.clients.pause);
  const { pending: _open, ...idle } = client;
  replaceClient(draft, client, { ...idle, dueAt, attempts: 0, randomState: random.state });
}
