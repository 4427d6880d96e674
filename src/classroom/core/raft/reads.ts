/** Linearizable reads without a log entry: ReadIndex (dissertation, section 6.4). */

import { isQuorum } from "./quorum.ts";
import { type NodeDraft, isBroken } from "./draft.ts";
import { holdsLease } from "./lease.ts";
import { termAt } from "./log/log.ts";
import type { ReadRequest } from "./node.ts";
import { broadcastHeartbeat } from "./replication.ts";
import { type LogIndex, NOBODY } from "./log/types.ts";

/** Handles a read at the leader, from its own client or forwarded by a follower. */
export function handleRead(draft: NodeDraft, { from, context }: ReadRequest): void {
  const { node } = draft;
  const request: ReadRequest = { from, context };
  const { voters, outgoing } = node.membership;
  const isSingle = voters.length === 1 && outgoing.length === 0;
  if (isSingle && voters[0] === node.id) {
    answer(draft, request, node.commitIndex);
  } else if (isSingle) {
    // etcd 3.4 answers such a read, but it could be stale: the only voter may lead by now.
    draft.refusal = "The leader is not a voter any more; ask the one voter that there is.";
  } else if (knowsCommitIndex(draft)) {
    readNow(draft, request);
  } else {
    node.earlyReads = [...node.earlyReads, request];
  }
}

/** Handles the reads that waited for the leader to commit an entry of its own term. */
export function releaseEarlyReads(draft: NodeDraft): void {
  const { earlyReads } = draft.node;
  if (earlyReads.length === 0) return;
  draft.node.earlyReads = [];
  for (const request of earlyReads) readNow(draft, request);
}

/** The newest pending read, which heartbeats carry. Confirming it confirms all earlier reads. */
export function newestRead({ node }: NodeDraft): string {
  return node.pendingReads.at(-1)?.context ?? "";
}

/** Counts a follower's confirmation of a read. With a quorum, answers it and all earlier reads. */
export function confirmReads(draft: NodeDraft, from: number, context: string): void {
  const { node } = draft;
  if (node.options.readOnly === "lease" || context === "") return;

  const position = node.pendingReads.findIndex((pending) => pending.context === context);
  const pending = node.pendingReads[position];
  if (pending === undefined) return;

  const acknowledged = pending.acknowledged.includes(from)
    ? pending.acknowledged
    : [...pending.acknowledged, from];
  if (isQuorum(draft, (voter) => acknowledged.includes(voter))) {
    const done = node.pendingReads.slice(0, position + 1);
    node.pendingReads = node.pendingReads.slice(position + 1);
    for (const pending of done) answer(draft, pending, pending.index);
  } else {
    node.pendingReads = node.pendingReads.with(position, { ...pending, acknowledged });
  }
}

function knowsCommitIndex(draft: NodeDraft): boolean {
  const { log, commitIndex, term } = draft.node;
  return termAt(log, commitIndex) === term || isBroken(draft, "reads-before-commit");
}

function readNow(draft: NodeDraft, request: ReadRequest): void {
  const { node } = draft;
  const { context } = request;
  if (holdsLease(draft) || isBroken(draft, "reads-without-quorum")) {
    answer(draft, request, node.commitIndex);
    return;
  }

  const position = node.pendingReads.findIndex((pending) => pending.context === context);
  if (position < 0) {
    const pending = { ...request, index: node.commitIndex, acknowledged: [node.id] };
    node.pendingReads = [...node.pendingReads, pending];
  }

  broadcastHeartbeat(draft, context);
}

function answer(draft: NodeDraft, { from, context }: ReadRequest, index: LogIndex): void {
  const { id, term } = draft.node;
  if (from === NOBODY || from === id) {
    draft.reads.push({ context, index });
  } else {
    draft.messages.push({ type: "read-index-reply", from: id, to: from, term, context, index });
  }
}
