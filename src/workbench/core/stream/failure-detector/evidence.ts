/** What the rules for leaders are given, and what they return. */
import type { Instant } from "#viewer/core/base/index.ts";
import {
  type ClusterNode,
  type KnownNodes,
  JUDGED_NODES_LIMIT,
  isLeading,
} from "#viewer/core/cluster/index.ts";
import {
  type NodeReport,
  followsLeader,
  originTraits,
  parseNodeState,
} from "#viewer/core/protocol/index.ts";
import type { Contact, ContactTable } from "./contact-table.ts";

export type Verdict =
  | { readonly kind: "silent"; readonly since: Instant }
  | { readonly kind: "follows" };

/** The member whose report, as a candidate or a leader, is about to be applied. */
export interface Challenger {
  readonly uuid: string;
  readonly term: number | undefined;
  readonly hasWon: boolean;
}

export interface Evidence {
  readonly cluster: KnownNodes;
  readonly contacts: Pick<ContactTable, "of" | "callers" | "completeSince">;
  readonly at: Instant;
  /** A silence is proved only until then: the newest message may have waited for the reader since. */
  readonly earliest: Instant;
  readonly challenger?: Challenger | undefined;
  /** Whether the member replies to the leader's calls, under whatever name. */
  readonly answers: (member: string, leader: string) => boolean;
}

export function isJudged({ nodes, origin }: KnownNodes): boolean {
  return nodes.size <= JUDGED_NODES_LIMIT && originTraits(origin).hasMemberReports;
}

export function claimsToLead({ state = "" }: NodeReport): boolean {
  const { role, isInactive } = parseNodeState(state);
  return role === "leader" && !isInactive;
}

export function isFollowing({ state }: NodeReport): boolean {
  const { role, isInactive } = parseNodeState(state ?? "unknown");
  return followsLeader(role) && !isInactive;
}

/** Whether the stream shows the replies to a leader. A follower's exporter shows only its own. */
export function showsReplies({ cluster, answers }: Evidence): boolean {
  const members = [...cluster.nodes.values()];
  const leader = members.find(isLeading);
  if (leader === undefined) return false;
  return members.some(({ uuid, isExporter }) => !isExporter && answers(uuid, leader.uuid));
}

/** Whether the member has sent anything on this connection. */
export function wasHeard({ sentAt, watchedFrom }: Contact): boolean {
  return sentAt !== undefined && sentAt >= watchedFrom;
}

/** Whether the member reports to this exporter. One without a term is only listed. */
export function reportsItself({ raft }: ClusterNode, { origin }: KnownNodes): boolean {
  return raft?.term !== undefined || originTraits(origin).isPrinted;
}
