/** Taking snapshots, and installing those of the leader (paper, section 7). */
import { applyCommitted } from "./apply.ts";
import {
  type NodeDraft,
  accepted,
  commitTo,
  hasEtcdRpcs,
  isBroken,
  replyToAppend,
} from "./draft.ts";
import { compacted, entriesBetween, firstIndex, lastIndex, termAt } from "./log/log.ts";
import type { LogIndex, Membership, Snapshot } from "./log/types.ts";
import { adoptLatestMembership } from "./membership-in-log.ts";
import { changeMembers } from "./membership.ts";
import type { InstallSnapshot } from "./messages.ts";
import type { RaftNode } from "./node.ts";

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
  if (isBroken(draft, "snapshot-keeps-tail")) {
    node.log = compacted(node.log, snapshot);
  } else {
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
