/** Which membership is in force, as the log grows and shrinks. */

import { type NodeDraft, isBroken, isEtcd } from "./draft.ts";
import {
  type MembershipResult,
  changeMembers,
  enterJoint,
  leaveJoint,
  allMembersOf,
} from "./membership.ts";
import { newProgress, progressOf } from "./progress.ts";
import type { LogEntry, Membership, MembershipChange, NodeId } from "./log/types.ts";
import { append, entriesBetween, lastIndex } from "./log/log.ts";

/** Appends entries to the log, replacing any from the first one's index on. */
export function appendToLog(draft: NodeDraft, entries: readonly LogEntry[]): void {
  const { node } = draft;
  const [first] = entries;
  if (first === undefined) return;
  const replaced = entriesBetween(node.log, first.index, lastIndex(node.log));
  node.log = append(node.log, entries);
  draft.changedFrom = Math.min(draft.changedFrom, first.index);
  if (!isEtcd(draft) && [...replaced, ...entries].some(changesMembers)) {
    adoptLatestMembership(draft);
  }
}

/**
 * A node uses the latest membership in its log, committed or not (paper, section 6). When that
 * entry is replaced, the membership before it is in force again. etcd uses the applied one.
 */
export function adoptLatestMembership(draft: NodeDraft): void {
  const { node } = draft;
  let latest = node.appliedMembership;
  const unapplied = isEtcd(draft)
    ? []
    : entriesBetween(node.log, node.applied + 1, lastIndex(node.log));
  for (const { data } of unapplied) {
    if (data.type !== "change-members") continue;
    const result = membershipAfter(draft, latest, data.change);
    if (result.ok) latest = result.value.membership;
  }

  adoptMembership(draft, latest, []);
}

/** Puts a membership in force. A leader starts afresh with new members and `forgotten` ones. */
export function adoptMembership(
  { node }: NodeDraft,
  membership: Membership,
  forgotten: readonly NodeId[],
): void {
  node.membership = membership;
  if (node.role !== "leader") return;
  const before = node.progress;
  node.progress = allMembersOf(membership).map((member) => {
    const known = forgotten.includes(member) ? undefined : progressOf(before, member);
    return known ?? newProgress(member, lastIndex(node.log), true);
  });
}

/**
 * The membership after a change. The fault "many-changes-in-one-step" skips the joint membership,
 * so that two separate majorities can decide.
 */
export function membershipAfter(
  draft: NodeDraft,
  membership: Membership,
  change: MembershipChange,
): MembershipResult {
  if (change.changes.length > 1 && isBroken(draft, "many-changes-in-one-step")) {
    const joint = enterJoint(membership, change.changes, false);
    return joint.ok ? leaveJoint(joint.value.membership) : joint;
  }
  return changeMembers(membership, change);
}

function changesMembers({ data }: LogEntry): boolean {
  return data.type === "change-members";
}
