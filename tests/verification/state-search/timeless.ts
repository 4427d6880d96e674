/** Removes timers, random state and other data that no decision depends on in the small world. */

import { requireValue } from "#viewer/core/base/index.ts";
import { NOBODY, type RaftNode } from "#classroom/core/raft/index.ts";
import type { CheckedNode } from "#classroom/core/invariants/index.ts";

/** The election timer never runs out by itself. */
export const NEVER_TICKS = 1_000_000;

/** More than there are entries, so that a leader never waits because of it. */
export const ENDLESS_INFLIGHT = 64;

/** Removes everything that no decision depends on, so that equal worlds compare as equal. */
export function withoutTimers(node: RaftNode): RaftNode {
  // A node that has voted in a term does not vote again, whoever leads.
  const hasVoted = node.role !== "leader" && node.vote !== NOBODY;
  return {
    ...node,
    electionElapsed: 0,
    heartbeatElapsed: 0,
    electionTimeout: NEVER_TICKS,
    random: 0,
    leader: hasVoted ? NOBODY : node.leader,
    // Members never change, quorums are never checked, and only the last message in flight counts.
    pendingChangeIndex: 0,
    progress: node.progress.map((known) => ({
      ...known,
      recentActive: false,
      inflight: node.options.rules === "paper" ? known.inflight.slice(-1) : [],
    })),
  };
}

export function nodeOf(checked: CheckedNode): RaftNode {
  return requireValue(checked.node, "every node of the small world runs");
}
