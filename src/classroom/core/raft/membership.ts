/**
 * Changing members (dissertation, chapter 4): one voter at a time, or through a joint membership in
 * which the old and the new voters must both agree.
 */

import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import {
  type Membership,
  type MembershipChange,
  NOBODY,
  type NodeChange,
  type NodeId,
  membershipOf,
} from "./log/types.ts";

interface ChangedMembership {
  readonly membership: Membership;
  /**
   * Members that this change removed, even if it added them again. The leader drops their progress.
   */
  readonly forgotten: readonly NodeId[];
}

export type MembershipResult = Result<ChangedMembership, string>;

export function isJoint(membership: Membership): boolean {
  return membership.outgoing.length > 0;
}

export function hasLearner(membership: Membership, node: NodeId): boolean {
  return membership.learners.includes(node);
}

export function isVoter({ voters, outgoing }: Membership, node: NodeId): boolean {
  return voters.includes(node) || outgoing.includes(node);
}

export function isMember(membership: Membership, node: NodeId): boolean {
  return isVoter(membership, node) || hasLearner(membership, node);
}

/** All voters, sorted; in a joint membership, of both halves. */
export function votersOf({ voters, outgoing }: Membership): readonly NodeId[] {
  return outgoing.length === 0 ? voters : sorted([...voters, ...outgoing]);
}

/** All members, sorted. */
export function allMembersOf({ voters, outgoing, learners }: Membership): readonly NodeId[] {
  return sorted([...voters, ...outgoing, ...learners]);
}

/** Applies the change with the transition that it asks for, or says why that is impossible. */
export function changeMembers(
  membership: Membership,
  { transition, changes }: MembershipChange,
): MembershipResult {
  if (transition !== "auto" || changes.length > 1) {
    return enterJoint(membership, changes, transition !== "explicit");
  }
  return changes.length === 0 ? leaveJoint(membership) : changeSimply(membership, changes);
}

/** Changes at most one voter, in one step (dissertation, section 4.1). */
export function changeSimply(
  membership: Membership,
  changes: readonly NodeChange[],
): MembershipResult {
  if (isJoint(membership)) {
    return fail("The membership is joint: it must be left before the next change.");
  }

  const result = applied(membership, changes);
  if (!result.ok) return result;

  const after = result.value.membership.voters;
  const before = membership.voters;
  const came = after.filter((node) => !before.includes(node)).length;
  const went = before.filter((node) => !after.includes(node)).length;

  return came + went > 1
    ? fail("More than one voter changes: that takes a joint membership.")
    : result;
}

/** Keeps the voters as the outgoing half and changes the other (dissertation, section 4.3). */
export function enterJoint(
  membership: Membership,
  changes: readonly NodeChange[],
  autoLeave: boolean,
): MembershipResult {
  if (isJoint(membership)) return fail("The membership is joint already.");
  if (membership.voters.length === 0) {
    return fail("A membership without voters cannot become joint.");
  }
  const result = applied({ ...membership, outgoing: membership.voters }, changes);
  if (!result.ok) return result;
  const { membership: joint, forgotten } = result.value;
  return ok({ membership: { ...joint, autoLeave }, forgotten });
}

/** Ends a joint membership: only the new voters decide, and demoted voters become learners. */
export function leaveJoint(membership: Membership): MembershipResult {
  if (!isJoint(membership)) return fail("The membership is not joint, so it cannot be left.");
  const learners = sorted([...membership.learners, ...membership.learnersNext]);
  const forgotten = membership.outgoing.filter(
    (node) => !membership.voters.includes(node) && !learners.includes(node),
  );
  return ok({ membership: membershipOf(membership.voters, learners), forgotten });
}

function applied(membership: Membership, changes: readonly NodeChange[]): MembershipResult {
  let after: Membership = { ...membership, autoLeave: false };
  const forgotten: NodeId[] = [];
  for (const { type, node } of changes) {
    // As in etcd, a change for NOBODY is one that was cancelled.
    if (node === NOBODY || type === "update") continue;
    const wasMember = isMember(after, node);
    if (type === "add-voter") {
      after = withVoter(after, node);
    } else if (type === "add-learner") {
      after = withLearner(after, node);
    } else {
      after = without(after, node);
      if (wasMember && !isVoter(after, node)) forgotten.push(node);
    }
  }

  if (after.voters.length === 0) return fail("The change would leave no voter.");
  return ok({ membership: after, forgotten });
}

function withVoter(membership: Membership, node: NodeId): Membership {
  const rest = without(membership, node);
  return { ...rest, voters: sorted([...rest.voters, node]) };
}

function withLearner(membership: Membership, node: NodeId): Membership {
  if (hasLearner(membership, node)) return membership;
  const rest = without(membership, node);
  // An outgoing voter must wait in `learnersNext`: no node is a voter and a learner at once.
  return rest.outgoing.includes(node)
    ? { ...rest, learnersNext: sorted([...rest.learnersNext, node]) }
    : { ...rest, learners: sorted([...rest.learners, node]) };
}

/** Removes the node from all lists except `outgoing`. */
function without(membership: Membership, node: NodeId): Membership {
  const others = (nodes: readonly NodeId[]): readonly NodeId[] =>
    nodes.filter((other) => other !== node);
  return {
    ...membership,
    voters: others(membership.voters),
    learners: others(membership.learners),
    learnersNext: others(membership.learnersNext),
  };
}

function sorted(nodes: readonly NodeId[]): readonly NodeId[] {
  return [...new Set(nodes)].toSorted((a, b) => a - b);
}
