/** Applies committed entries in order, including membership changes. */
import { type NodeDraft, isEtcd } from "./draft.ts";
import { entriesBetween, lastIndex } from "./log/log.ts";
import { type MembershipChange, NOBODY, type NodeId } from "./log/types.ts";
import { adoptMembership, membershipAfter } from "./membership-in-log.ts";
import { hasLearner, isMember, isVoter } from "./membership.ts";
import { advanceCommit, appendOwn, broadcastAppend, sendAppend } from "./replication.ts";
import { becomeFollower } from "./roles.ts";

/** Applies all committed entries. A new membership may commit more of them. */
export function applyCommitted(draft: NodeDraft): void {
  let isMore = true;
  while (isMore) isMore = applyOnce(draft);
}

/** Applies the entries committed so far; returns false when there is none. */
export function applyOnce(draft: NodeDraft): boolean {
  const { node } = draft;
  if (node.applied >= node.commitIndex) return false;

  const entries = entriesBetween(node.log, node.applied + 1, node.commitIndex);
  const last = entries.at(-1);

  // A committed entry can be missing only if a rule is switched off.
  if (last === undefined) return false;
  for (const entry of entries) {
    draft.committed.push(entry);
    if (entry.data.type === "change-members") applyChange(draft, entry.data.change);
  }

  node.applied = last.index;
  leaveByItself(draft);
  if (!isEtcd(draft)) stepDownIfRemoved(draft);
  return true;
}

/** Ends a joint membership once no change is pending. */
function leaveByItself(draft: NodeDraft): void {
  const { node } = draft;
  const { membership, applied, pendingChangeIndex, role } = node;
  if (!membership.autoLeave || applied < pendingChangeIndex || role !== "leader") return;
  appendOwn(draft, { type: "change-members", change: { transition: "auto", changes: [] } });
  if (isEtcd(draft)) return;
  node.pendingChangeIndex = lastIndex(node.log);
  broadcastAppend(draft);
}

/** A leader leads until its own removal is committed (paper, section 6). */
function stepDownIfRemoved(draft: NodeDraft): void {
  const { id, term, role, membership, applied, pendingChangeIndex } = draft.node;
  if (role !== "leader" || isVoter(membership, id) || applied < pendingChangeIndex) return;
  becomeFollower(draft, term, NOBODY);
}

function applyChange(draft: NodeDraft, change: MembershipChange): void {
  const { node } = draft;
  const result = membershipAfter(draft, node.appliedMembership, change);
  // A leader never proposes an impossible change. If one is here anyway, every node skips it.
  if (!result.ok) return;
  const { membership, forgotten } = result.value;
  node.appliedMembership = membership;
  draft.removed.push(...forgotten.filter((member) => !isMember(membership, member)));
  if (isEtcd(draft)) enforceApplied(draft, forgotten);
}

/** In etcd a change is in force once it is applied. */
function enforceApplied(draft: NodeDraft, forgotten: readonly NodeId[]): void {
  const { node } = draft;
  const { appliedMembership: membership } = node;
  adoptMembership(draft, membership, forgotten);
  if (node.role !== "leader") return;

  // A leader that is no longer a voter keeps leading until another is elected.
  if (!isMember(membership, node.id) || hasLearner(membership, node.id)) return;
  if (advanceCommit(draft)) {
    broadcastAppend(draft);
  } else {
    for (const { node: to } of node.progress) sendAppend(draft, to, "entries");
  }

  if (!isMember(membership, node.transferee)) node.transferee = NOBODY;
}
