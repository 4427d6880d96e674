/** Taking snapshots, and installing those of the leader (paper, section 7). */

import { type NodeDraft, commitTo, isBroken, replyToAppend } from "../draft.ts";
import { compacted, entriesBetween, firstIndex, lastIndex, termAt } from "./log.ts";
import { adoptLatestMembership } from "./membership-in-log.ts";
import { changeMembers } from "../membership.ts";
import type { InstallSnapshot } from "../messages.ts";
import type { RaftNode } from "../node.ts";
import type { LogIndex, Membership, Snapshot } from "../types.ts";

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

/** The membership as of entry `index` is part of the snapshot (dissertation, section 5.1). */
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
  const { node } = draft;
  const index = restore(draft, snapshot) ? lastIndex(node.log) : node.commitIndex;
  replyToAppend(draft, from, true, index);
}

/** Returns false when the snapshot is outdated or not meant for this node. */
function restore(draft: NodeDraft, snapshot: Snapshot): boolean {
  const { node } = draft;
  const { index, term, membership } = snapshot;
  const isOld = index <= node.commitIndex;
  if (isOld && !isBroken(draft, "old-snapshot-wipes-log")) return false;
  if (!membership.voters.includes(node.id) && !membership.learners.includes(node.id)) {
    draft.refusal = "The snapshot's membership does not have this node.";
    return false;
  }
  if (termAt(node.log, index) === term && !isOld) {
    // The log already has these entries; only the commit index is new.
    commitTo(draft, index);
    return false;
  }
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
  return true;
}
