/** The two intended deviations from etcd's library, which scripts must avoid. */

import { changeMembers } from "#classroom/core/raft/membership.ts";
import type { StepInput, MembershipChange, RaftNode } from "#classroom/core/raft/index.ts";

type Deviation = "impossible change" | "stale read";

/** The deviation that this input would cause, if any. */
export function deviationOf(node: RaftNode, input: StepInput): Deviation | undefined {
  if (node.role !== "leader") return undefined;
  const change = changeIn(input);
  if (change !== undefined && isImpossible(node, change)) return "impossible change";
  return isRead(input) && isNobodyToAsk(node) ? "stale read" : undefined;
}

/**
 * etcd's leader accepts impossible changes, and every node panics when it applies them. Ours
 * rejects them. Changes that etcd rejects as well are not a deviation.
 */
function isImpossible(node: RaftNode, change: MembershipChange): boolean {
  const { pendingChangeIndex, applied, membership, transferee } = node;
  const isJoint = membership.outgoing.length > 0;
  const leaves = change.changes.length === 0;
  const isRefused = pendingChangeIndex > applied || isJoint !== leaves || transferee !== 0;
  return !isRefused && !changeMembers(membership, change).ok;
}

/**
 * With a single voter, etcd's leader answers reads at once, even if that voter is another node that
 * may have been elected meanwhile. Ours rejects such reads, because the answer could be stale.
 */
function isNobodyToAsk({ id, membership }: RaftNode): boolean {
  const { voters, outgoing } = membership;
  return voters.length === 1 && outgoing.length === 0 && voters[0] !== id;
}

function isRead(input: StepInput): boolean {
  return input.type === "read" || (input.type === "message" && input.message.type === "read-index");
}

function changeIn(input: StepInput): MembershipChange | undefined {
  if (input.type === "change-members") return input.change;
  if (input.type !== "message" || input.message.type !== "write-request") return undefined;
  const { data } = input.message;
  return data.type === "change-members" ? data.change : undefined;
}
