/** Raft's data types: entries, snapshots and memberships. */

/** A positive integer. `NOBODY` means that there is no node. */
export type NodeId = number;
export const NOBODY: NodeId = 0;

/** Terms start at 1. 0 is the time before the first election (paper, section 5.1). */
export type Term = number;

/** Entries start at 1. 0 is the position before the first one. */
export type LogIndex = number;

export type RaftRole = "follower" | "pre-candidate" | "candidate" | "leader";

export interface LogEntry {
  readonly index: LogIndex;
  readonly term: Term;
  readonly data: EntryData;
}

export type EntryData =
  /** A client's command. */
  | { readonly type: "normal"; readonly value: string }
  /** Opens a term (paper, section 8), or replaces a rejected membership change. */
  | { readonly type: "no-op" }
  | { readonly type: "change-members"; readonly change: MembershipChange };

/**
 * The members of the cluster. Each list is sorted and without duplicates. While `outgoing` is not
 * empty the membership is joint: both lists of voters must agree (dissertation, section 4.3).
 */
export interface Membership {
  readonly voters: readonly NodeId[];
  /** The previous voters, while the membership is joint. */
  readonly outgoing: readonly NodeId[];
  readonly learners: readonly NodeId[];
  /** Voters of `outgoing` that become learners when the joint membership ends. */
  readonly learnersNext: readonly NodeId[];
  /** The leader ends the joint membership by itself, as soon as it is applied. */
  readonly autoLeave: boolean;
}

/**
 * A change of the membership. `auto` changes one node in a single step, and several through a joint
 * membership. `implicit` always uses a joint membership, which ends by itself. With `explicit`, it
 * lasts until an `auto` without changes ends it.
 */
export interface MembershipChange {
  readonly transition: "auto" | "implicit" | "explicit";
  readonly changes: readonly NodeChange[];
}

export interface NodeChange {
  readonly type: "add-voter" | "add-learner" | "remove" | "update";
  readonly node: NodeId;
}

/** The state machine after entry `index` of term `term` (paper, section 7). */
export interface Snapshot {
  readonly index: LogIndex;
  readonly term: Term;
  readonly membership: Membership;
  /** The state machine's data, opaque to Raft. */
  readonly data: string;
}

/** A read that can be answered once the state machine has applied entry `index`. */
export interface ReadAnswer {
  readonly context: string;
  readonly index: LogIndex;
}

/** A membership with these voters and learners that is not joint. */
export function membershipOf(
  voters: readonly NodeId[],
  learners: readonly NodeId[] = [],
): Membership {
  return {
    voters: voters.toSorted((a, b) => a - b),
    outgoing: [],
    learners: learners.toSorted((a, b) => a - b),
    learnersNext: [],
    autoLeave: false,
  };
}
