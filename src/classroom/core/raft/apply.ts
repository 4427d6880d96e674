/** Applies committed entries in order, including membership changes, and handles snapshots. */
import {
  type NodeDraft,
  accepted,
  commitTo,
  hasEtcdRpcs,
  isBroken,
  isEtcd,
  replyToAppend,
} from "./draft.ts";
import { changeMembers, hasLearner, isMember, isVoter } from "./membership.ts";
import type { InstallSnapshot } from "./messages.ts";
import type { RaftNode } from "./node.ts";
import { advanceCommit, appendOwn, broadcastAppend, sendAppend } from "./replication.ts";
import { becomeFollower } from "./roles.ts";
import {
  type LogIndex,
  type Membership,
  type MembershipChange,
  NOBODY,
  type NodeId,
  type Snapshot,
} from "./log/types.ts";
import { compacted, entriesBetween, firstIndex, lastIndex, termAt } from "./log/log.ts";
import { adoptLatestMembership, adoptMembership, membershipAfter } from "./membership-in-log.ts";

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
  if (advanceCommit(draft)) broadcastAppend(draft);
  else for (const { node: to } of node.progress) sendAppend(draft, to, "entries");
  if (!isMember(membership, node.transferee)) node.transferee = NOBODY;
}

// Taking snapshots, and installing those of the leader (paper, section 7).

/** Replaces the log up to `index` with a snapshot of the state machine. */
export function compact(draft: NodeDraft, index: LogIndex, data: string): void {
  const { node } = draft;
  const term = termAt(node.log, index);
  if (index < firstIndex(node.log) || index > node.applied || term === undefined) {
    draft.refusal =
      `A snapshot can be made after an applied entry that is in the log, ` +
      `${firstIndex(node.log)} to ${node.applied}, but not after ${index}.`;
    return;
  }
  const membership = isBroken(draft, "snapshot-without-membership")
    ? node.log.snapshot.membership
    : membershipAt(node, index);
  node.log = compacted(node.log, { index, term, membership, data });
}

/** The membership as of entry `index`, which a snapshot must store (dissertation, section 5.1). */
function membershipAt({ log, applied, appliedMembership }: RaftNode, index: LogIndex): Membership {
  if (index === applied) return appliedMembership;
  let after = log.snapshot.membership;
  for (const { data } of entriesBetween(log, firstIndex(log), index)) {
    if (data.type !== "change-members") continue;
    const result = changeMembers(after, data.change);
    if (result.ok) after = result.value.membership;
  }
  return after;
}

export function installSnapshot(draft: NodeDraft, { from, snapshot }: InstallSnapshot): void {
  const install = hasEtcdRpcs(draft) ? installAsEtcd : installByPaper;
  replyToAppend(draft, from, accepted(install(draft, snapshot)));
}

/** Installs a snapshot as in Figure 13, in one chunk. Returns the index up to which logs agree. */
function installByPaper(draft: NodeDraft, snapshot: Snapshot): LogIndex {
  const { node } = draft;
  const { index, term } = snapshot;
  const wipes = index <= node.commitIndex && isBroken(draft, "old-snapshot-wipes-log");
  if (index <= node.log.snapshot.index && !wipes) return index;
  if (termAt(node.log, index) !== term || wipes) return restore(draft, snapshot);
  // The log already has the snapshot's entries. Apply and compact them, and keep the later ones.
  commitTo(draft, index);
  applyCommitted(draft);
  node.log = compacted(node.log, snapshot);
  return index;
}

/** etcd only saves a snapshot that it needs, and that names it as a member. */
function installAsEtcd(draft: NodeDraft, snapshot: Snapshot): LogIndex {
  const { node } = draft;
  const { index, term, membership } = snapshot;
  const isOld = index <= node.commitIndex;
  if (isOld && !isBroken(draft, "old-snapshot-wipes-log")) return node.commitIndex;
  if (!membership.voters.includes(node.id) && !membership.learners.includes(node.id)) {
    draft.refusal = "The snapshot's membership does not have this node.";
    return node.commitIndex;
  }
  if (termAt(node.log, index) === term && !isOld) {
    commitTo(draft, index);
    return node.commitIndex;
  }
  return restore(draft, snapshot);
}

/** Replaces the whole log, the state machine and the membership. Returns where the log ends. */
function restore(draft: NodeDraft, snapshot: Snapshot): LogIndex {
  const { node } = draft;
  const { index, membership } = snapshot;
  if (isBroken(draft, "snapshot-keeps-tail")) node.log = compacted(node.log, snapshot);
  else {
    node.log = { snapshot, entries: [] };
    draft.changedFrom = index + 1;
  }
  node.commitIndex = index;
  node.applied = index;
  node.appliedMembership = membership;
  adoptLatestMembership(draft);
  draft.restore = snapshot;
  return lastIndex(node.log);
}
