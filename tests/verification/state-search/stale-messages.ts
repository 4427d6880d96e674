/** Recognises messages that can no longer have any effect. */

import type { AppendEntries, Heartbeat } from "#classroom/core/raft/messages.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import {
  type RaftMessage,
  NOBODY,
  type RaftNode,
  type RaftRole,
  lastIndex,
  termAt,
} from "#classroom/core/raft/index.ts";
import type { SmallWorld } from "./small-shape.ts";
import type { Bounds } from "./small-world.ts";
import { nodeOf } from "./timeless.ts";

/** By the paper an old request is refused, which can tell its sender of a later term. */
export function mayBringTerm(world: SmallWorld, message: RaftMessage, bounds: Bounds): boolean {
  if (bounds.rules !== "paper" || message.type.endsWith("-reply")) return false;
  return (world.nodes[message.from - 1]?.disk.term ?? 0) < bounds.terms;
}

/**
 * Such a message can be forgotten, like a lost one. This depends on the receiver's disk, which
 * survives crashes.
 */
export function isStale(world: SmallWorld, message: RaftMessage, bounds: Bounds): boolean {
  if (mayBringTerm(world, message, bounds)) return false;
  const { nodes } = world;
  const mayCrash = world.crashes < bounds.crashes;
  const receiver = requireValue(nodes[message.to - 1], `node ${message.to}`);
  const { disk } = receiver;
  const node = nodeOf(receiver);
  if (message.term < disk.term) return true;

  // The message is early, or memory and disk differ, which only happens with broken rules.
  if (message.term > disk.term || node.term !== disk.term || node.vote !== disk.vote) return false;
  const sender = nodeOf(requireValue(nodes[message.from - 1], `node ${message.from}`));

  // No node is a candidate or leader twice in the same term.
  const isStill = (role: RaftRole): boolean => sender.term === message.term && sender.role === role;
  switch (message.type) {
    case "request-vote":
      return node.vote !== NOBODY && !isStill("candidate");
    case "request-vote-reply":
      return node.role !== "candidate";
    case "append-entries-reply":
    case "heartbeat-reply":
      return node.role !== "leader";
    case "append-entries":
    case "heartbeat":
      return !isStill("leader") && isObeyed(node, message, mayCrash);
    case "pre-vote":
    case "pre-vote-reply":
    case "install-snapshot":
    case "timeout-now":
    case "write-request":
    case "read-index":
    case "read-index-reply":
    case "transfer-leadership":
      // These are never sent in a small world.
      break;
  }

  return false;
}

/** Whether the node has already done what the message says, so that only its reply could matter. */
function isObeyed(node: RaftNode, message: AppendEntries | Heartbeat, mayCrash: boolean): boolean {
  if (node.role !== "follower") return false;
  // A node that follows a leader and has not voted will not vote until it restarts.
  if (node.vote === NOBODY && (node.leader !== message.from || mayCrash)) return false;

  // By the paper's rules a node that restarts has to learn the commit index again.
  const mayForget = mayCrash && node.options.rules !== "etcd";
  const commitIndex = mayForget ? 0 : node.commitIndex;
  if (!("entries" in message)) return commitIndex >= message.leaderCommit;

  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
  const last = prevLogIndex + entries.length;
  if (commitIndex < Math.min(leaderCommit, last)) return false;

  return (
    last <= lastIndex(node.log) &&
    termAt(node.log, prevLogIndex) === prevLogTerm &&
    entries.every(({ index, term }) => termAt(node.log, index) === term)
  );
}
