/** A mutable copy of a node while it processes one input, and the output collected so far. */

import type { DiskWrite } from "./log/disk.ts";
import type { FaultId } from "./faults.ts";
import type { StepOutput } from "./inputs.ts";
import { entriesBetween, lastIndex, lastTerm } from "./log/log.ts";
import type { AppendResult, RaftMessage } from "./messages.ts";
import type { RaftNode } from "./node.ts";
import {
  type LogEntry,
  type LogIndex,
  NOBODY,
  type NodeId,
  type ReadAnswer,
  type Snapshot,
} from "./log/types.ts";

export type Mutable<T> = { -readonly [Key in keyof T]: T[Key] };

export interface NodeDraft {
  /** A shallow copy: its fields may be set, but the objects in them are shared and immutable. */
  readonly node: Mutable<RaftNode>;
  readonly messages: RaftMessage[];
  readonly committed: LogEntry[];
  readonly reads: ReadAnswer[];
  readonly removed: NodeId[];
  /** Index of the first log entry that this step changed. */
  changedFrom: LogIndex;
  restore: Snapshot | undefined;
  refusal: string | undefined;
}

export function openNodeDraft(node: RaftNode): NodeDraft {
  return {
    node: copyOf(node),
    messages: [],
    committed: [],
    reads: [],
    removed: [],
    changedFrom: Number.POSITIVE_INFINITY,
    restore: undefined,
    refusal: undefined,
  };
}

/** Copied field by field, because spreading this many fields takes three times as long. */
function copyOf(node: RaftNode): Mutable<RaftNode> {
  return {
    id: node.id,
    options: node.options,
    role: node.role,
    term: node.term,
    vote: node.vote,
    leader: node.leader,
    log: node.log,
    commitIndex: node.commitIndex,
    applied: node.applied,
    membership: node.membership,
    appliedMembership: node.appliedMembership,
    progress: node.progress,
    votes: node.votes,
    transferee: node.transferee,
    pendingChangeIndex: node.pendingChangeIndex,
    electionElapsed: node.electionElapsed,
    heartbeatElapsed: node.heartbeatElapsed,
    electionTimeout: node.electionTimeout,
    random: node.random,
    earlyReads: node.earlyReads,
    pendingReads: node.pendingReads,
    lease: node.lease,
    writtenTo: node.writtenTo,
  };
}

/** Whether that rule is switched off. In real Raft none is. */
export function isBroken(draft: NodeDraft, fault: FaultId): boolean {
  const { broken } = draft.node.options;
  return broken.length > 0 && broken.includes(fault);
}

/** Whether the node follows etcd where it differs from the paper. */
export function isEtcd({ node }: NodeDraft): boolean {
  return node.options.rules === "etcd";
}

/** Whether requests and replies are etcd's, and not those of the paper's Figures 2 and 13. */
export function hasEtcdRpcs({ node }: NodeDraft): boolean {
  return node.options.rules !== "paper";
}

/**
 * Moves the commit index forward, never back. Returns false when the log ends before it, which
 * means that this disk has lost acknowledged entries.
 */
export function commitTo(draft: NodeDraft, index: LogIndex): boolean {
  const { node } = draft;
  if (index <= node.commitIndex) return true;

  if (index > lastIndex(node.log)) {
    draft.refusal =
      `The leader counts on entry ${index} here, but the log ends with ${lastIndex(node.log)}: ` +
      "entries that were acknowledged are lost. The message was ignored.";
    return false;
  }

  node.commitIndex = index;
  return true;
}

/** The reply that accepts a request: the logs agree up to `index`. */
export function accepted(index: LogIndex): AppendResult {
  return { success: true, index, lastLogIndex: 0 };
}

export function rejected({ node }: NodeDraft, prevLogIndex: LogIndex): AppendResult {
  return { success: false, index: prevLogIndex, lastLogIndex: lastIndex(node.log) };
}

/** Replies to append-entries or install-snapshot. */
export function replyToAppend(draft: NodeDraft, to: NodeId, result: AppendResult): void {
  const { id: from, term } = draft.node;
  draft.messages.push({ type: "append-entries-reply", from, to, term, ...result });
}

export function closeNodeDraft(draft: NodeDraft, before: RaftNode): StepOutput {
  const { node, messages, restore, committed, reads, removed, refusal } = draft;
  const write = writeOf(draft, before);
  const output = { node, write, messages, restore, committed, reads, removed };
  return refusal === undefined ? output : { ...output, refusal };
}

const NO_ENTRIES: readonly LogEntry[] = [];

/** The write that must be on disk before the node may answer (paper, Figure 2). */
function writeOf(draft: NodeDraft, before: RaftNode): DiskWrite | undefined {
  const { node, changedFrom } = draft;
  const last = lastIndex(node.log);
  const keepTo = Math.min(before.writtenTo, changedFrom - 1);
  const writeTo = isBroken(draft, "acknowledges-before-disk")
    ? Math.min(last, Math.max(keepTo, changedFrom - 1))
    : last;
  node.writtenTo = writeTo;
  const entries = writeTo > keepTo ? entriesBetween(node.log, keepTo + 1, writeTo) : NO_ENTRIES;
  const isNewSnapshot = node.log.snapshot !== before.log.snapshot;

  const isSame =
    entries.length === 0 &&
    keepTo === before.writtenTo &&
    !isNewSnapshot &&
    node.term === before.term &&
    node.vote === before.vote &&
    (!isEtcd(draft) || node.commitIndex === before.commitIndex);
  if (isSame) return undefined;

  const forgetsTerm = isBroken(draft, "forgets-term");
  const term = forgetsTerm ? lastTerm(node.log) : node.term;
  const vote = forgetsTerm || isBroken(draft, "forgets-vote") ? NOBODY : node.vote;

  // The commit index is volatile (paper, Figure 2). etcd writes it to disk.
  const commitIndex = isEtcd(draft) ? node.commitIndex : 0;
  const write: DiskWrite = { term, vote, commitIndex, keepTo, entries };
  return isNewSnapshot ? { ...write, snapshot: node.log.snapshot } : write;
}
