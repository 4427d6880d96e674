/** Majority decisions. In a joint membership both halves must agree. */

import type { LogIndex, NodeId } from "./types.ts";

export type VoteResult = "won" | "lost" | "pending";

/** The smallest number of voters that is a majority. */
export function majorityOf(count: number): number {
  return (count - (count % 2)) / 2 + 1;
}

/**
 * The highest index that a majority has acknowledged. Without voters it is Infinity, so that the
 * empty half of a joint membership leaves the decision to the other half.
 */
export function committedIndex(
  voters: readonly NodeId[],
  acknowledged: (node: NodeId) => LogIndex | undefined,
): LogIndex {
  if (voters.length === 0) return Number.POSITIVE_INFINITY;
  const indexes: LogIndex[] = [];
  for (const voter of voters) {
    // Insertion sort, highest first: few numbers, but this runs for each reply.
    const index = acknowledged(voter) ?? 0;
    let position = indexes.length;
    while (position > 0 && (indexes[position - 1] ?? 0) < index) position--;
    indexes.splice(position, 0, index);
  }
  return indexes[majorityOf(voters.length) - 1] ?? 0;
}

/** The same for a joint membership: both halves must have it (dissertation, section 4.3). */
export function jointCommittedIndex(
  voters: readonly NodeId[],
  outgoing: readonly NodeId[],
  acknowledged: (node: NodeId) => LogIndex | undefined,
): LogIndex {
  return Math.min(committedIndex(voters, acknowledged), committedIndex(outgoing, acknowledged));
}

/**
 * The result of a vote so far; won without voters. `voteOf` returns undefined for missing votes.
 */
export function voteResult(
  voters: readonly NodeId[],
  voteOf: (node: NodeId) => boolean | undefined,
  needed: number = majorityOf(voters.length),
): VoteResult {
  if (voters.length === 0) return "won";
  let granted = 0;
  let missing = 0;
  for (const voter of voters) {
    const vote = voteOf(voter);
    if (vote === true) granted++;
    else if (vote === undefined) missing++;
  }
  if (granted >= needed) return "won";
  return granted + missing >= needed ? "pending" : "lost";
}

/** The same for a joint membership: won in both halves, or lost in one. */
export function jointVoteResult(
  voters: readonly NodeId[],
  outgoing: readonly NodeId[],
  voteOf: (node: NodeId) => boolean | undefined,
): VoteResult {
  return bothOf(voteResult(voters, voteOf), voteResult(outgoing, voteOf));
}

export function bothOf(one: VoteResult, other: VoteResult): VoteResult {
  if (one === other) return one;
  return one === "lost" || other === "lost" ? "lost" : "pending";
}
