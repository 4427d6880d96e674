/** The order in which the states of the small world are visited. */

import type { CheckedNode } from "#classroom/core/invariants/index.ts";
import type { PriorityOf } from "./states.ts";
import { nodeOf } from "./timeless.ts";

/** With this order, the first violation found is one of the shortest. */
export const NEAREST_FIRST: PriorityOf = (_world, depth) => depth;

/**
 * Visits worlds first in which little has happened. Moves rarely undo anything, so by the time a
 * world is visited, nearly all messages that can reach it are known, and it only has to be visited
 * with the largest sets.
 */
export const LEAST_FIRST: PriorityOf = ({ nodes, crashes }) => {
  let priority = CRASH * crashes;
  for (const checked of nodes) priority += happenedTo(checked);
  return priority;
};

// The weights: a new term outweighs everything in the previous one.
const CRASH = 64;
const TERM = 128;
const VOTE = 16;
const ROLES = { follower: 0, "pre-candidate": 0, candidate: 4, leader: 8 };
const LAST_TERM = 8;

function happenedTo(checked: CheckedNode): number {
  const { role, term, vote, log, commitIndex, progress } = nodeOf(checked);
  let sum = TERM * term + (vote === 0 ? 0 : VOTE) + ROLES[role];
  sum += LAST_TERM * (log.entries.at(-1)?.term ?? 0) + log.entries.length + 2 * commitIndex;
  for (const { matchIndex, nextIndex, state, probeSent } of progress) {
    sum += 2 * matchIndex + nextIndex + (state === "replicate" ? 4 : 0) + (probeSent ? 1 : 0);
  }
  return sum;
}
