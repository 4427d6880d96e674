/** Compares two members that are both reported as leader. */
import { instant } from "#viewer/core/base/index.ts";
import {
  type ClusterNode,
  UNREPORTED_MS,
  isLearner,
  majorityOf,
} from "#viewer/core/cluster/index.ts";
import type { Contact } from "./contact-table.ts";
import type { Evidence, Verdict } from "./evidence.ts";
import { LEADER_SILENCE, findLastCall } from "./last-call.ts";

/** Two listed leaders, each with its row: the one that is judged, and its rival. */
export interface Pair {
  readonly node: ClusterNode;
  readonly own: Contact;
  readonly other: ClusterNode;
  readonly rival: Contact;
}

/**
 * A rival has kept calling after this many of both leaders' longest intervals. It takes at least `minMs`,
 * unless the other's calls were regular.
 */
const RIVALRY = { intervals: 3, minMs: UNREPORTED_MS };

/** This is measured by the rival's calls, so a silence of the whole stream doesn't count. */
export function hasKeptCalling({ own, rival: { calls } }: Pair, after = -Infinity): boolean {
  if (calls === undefined) return false;
  // Both run the same program, so a long interval beside regular calls was a freeze, and no habit.
  const isHabit = own.calls?.areRegular || !calls.areRegular;
  const ownIntervalMs = isHabit ? (own.calls?.expectedIntervalMs ?? 0) : 0;
  const intervalMs = Math.max(ownIntervalMs, calls.expectedIntervalMs);

  const minMs = own.calls?.areRegular ? LEADER_SILENCE.minMs : RIVALRY.minMs;
  const limitMs = Math.max(minMs, RIVALRY.intervals * intervalMs);
  return calls.earliest - Math.max(calls.from, after) >= limitMs;
}

export function hasRivalMajority(
  { other }: Pair,
  { cluster: { nodes, counts }, answers }: Evidence,
): boolean {
  const backers = [...nodes.values()].filter(
    (node) => !isLearner(node) && (node === other || answers(node.uuid, other.uuid)),
  );
  return counts.listed > 0 && backers.length >= majorityOf(counts);
}

/** Its last sign dates the silence only if it would not have been quiet in an idle cluster. */
export function silenceBeside({ node, own, rival }: Pair, evidence: Evidence): Verdict {
  const lastSign = own.aliveAt ?? own.watchedFrom;
  const from = instant(Math.min(rival.calls?.from ?? evidence.at, rival.claimedAt ?? Infinity));
  const isDated = findLastCall(node, { ...evidence, at: from }) !== undefined;
  return { kind: "silent", since: isDated || lastSign > from ? lastSign : from };
}
