/** Says why a cluster is in trouble, as far as its present state tells. */
import { capital, compareNames, countOf, displayText, groupBy, listOf } from "../../base/index.ts";
import {
  type Cluster,
  type ClusterNode,
  isCandidate,
  hasMajority,
  isIsolated,
  isLearner,
  isSingleExporter,
  isUnreachable,
  lastLeaderOf,
  majorityOf,
  nameOf,
} from "../cluster/index.ts";
import { type Problem, originTraits } from "../protocol/index.ts";
import { isFromLogs } from "./freshness.ts";
import { causesFirst, worstFirst } from "./problem-order.ts";
import type { ClusterState } from "./standing.ts";

/**
 * The worst thing that is wrong with the cluster, or is about to be. It is also the incident's
 * type.
 */
export type WorstTrouble =
  | "quorum-lost"
  | "leaderless"
  | "two-leaders"
  | "quorum-at-risk"
  | "problem";

/**
 * Says what caused the trouble, such as “a went down”, or returns an empty text if the present
 * state doesn't show it. `claimants` are the nodes that claim to lead.
 */
export function causeOf(
  trouble: WorstTrouble | undefined,
  { nodes, counts, leaderlessSince, origin }: Cluster,
  claimants: readonly ClusterNode[],
): string {
  if (trouble === "two-leaders") return whoCannotCommit(claimants);
  const absent = lastLeaderOf({ nodes, counts });
  if (absent !== undefined)
    return `${nameOf(absent)} ${isUnreachable(absent) ? "stopped answering" : "fell silent"}`;
  if (trouble !== "leaderless") return "";
  const cutOff = claimants.find(isIsolated);
  if (cutOff !== undefined) return `${nameOf(cutOff)} is cut off`;
  for (const node of nodes.values()) {
    const wasLeader = node.role === "leader" && node.isInactive;
    if (!wasLeader || node.changedAt !== leaderlessSince) continue;
    // A demo's remark says how the failure was staged, so that nobody takes it for a fault.
    const remark = originTraits(origin).isDemo ? node.otherWords[0] : undefined;
    return `${nameOf(node)} went down${remark === undefined ? "" : ` (${displayText(remark)})`}`;
  }
  return "";
}

/** If the stream shows only one node's view of the cluster, returns that node. */
export function viewerOf({ nodes, counts }: Cluster): ClusterNode | undefined {
  return counts.exporters === 1 ? [...nodes.values()].find(isSingleExporter) : undefined;
}

interface Minority {
  readonly inactive: readonly ClusterNode[];
  /**
   * The inactive voters are a majority, so they may be running out of sight with a leader of their
   * own.
   */
  readonly mayBeCutOff: boolean;
}

/**
 * Explains why a single node sees no majority, by listing the inactive voters. Undefined unless all
 * other voters are up.
 */
export function minorityOf(cluster: Cluster): Minority | undefined {
  const { counts, nodes } = cluster;
  if (viewerOf(cluster)?.isInactive !== false) return undefined;
  const inactive = [...nodes.values()].filter((node) => node.isInactive && !isLearner(node));
  if (counts.up + inactive.length !== counts.voters) return undefined;
  return { inactive, mayBeCutOff: inactive.length >= majorityOf(counts) };
}

/** Says that these nodes are in the state `how`: “a and b are down”, “3 nodes are cut off”. */
export function absenceClause(names: readonly string[], how: string): string {
  const who = names.length > 2 ? `${names.length} nodes` : names.join(" and ");
  return `${who} ${names.length > 1 ? "are" : "is"} ${how}`;
}

/**
 * The most characters for two problems in the header. If they need more, only the first is named.
 */
const BOTH_LENGTH = 64;
const BRIEF_LENGTH = 120;

/** Picks the current problems that cause the cluster's state, the most telling first. */
export function causesOf(
  state: ClusterState,
  cluster: Cluster,
  lasting: readonly Problem[],
): readonly Problem[] {
  const ofEffect = (wanted: Problem["effect"]): readonly Problem[] =>
    causesFirst(lasting.filter(({ effect }) => effect === wanted));
  // If writes fail although the Raft group that a bridge shows has a majority, the cause is other
  // groups without a leader.
  const isOfOtherGroups =
    state === "no-writes" && !isFromLogs(cluster) && hasMajority(cluster.counts) === "yes";
  const leaderless = isOfOtherGroups ? ofEffect("no-leader") : [];
  const choices = [
    state === "unknown" ? lasting.filter((problem) => saysAllUnreachable(problem, cluster)) : [],
    state === "split" ? ofEffect("split") : [],
    // The reason for a lost majority says more than the loss itself.
    state === "no-writes" ? ofEffect("no-writes").filter(({ kind }) => kind !== "no-majority") : [],
    [...leaderless, ...ofEffect("no-vote")],
  ];
  return choices.find(({ length }) => length > 0) ?? worstFirst(lasting);
}

/**
 * Whether the problem says that the source reaches no member. Its other problems are then out of
 * date.
 */
export function saysAllUnreachable(
  { kind, effect, members }: Problem,
  { counts }: Cluster,
): boolean {
  return kind === "unreachable" && effect === "risk" && members.length >= counts.members;
}

/**
 * Describes each problem in a clause. Members in the same state share one: “a and c are probably
 * down”.
 */
export function clausesOf(told: readonly Problem[], cluster: Cluster): readonly string[] {
  const nameIn = ({ members: [uuid = "", second], label, brief }: Problem): string | undefined => {
    const node = second === undefined ? cluster.nodes.get(uuid) : undefined;
    // Only clauses of the form “NAME is LABEL” can be combined.
    return node && brief === `${nameOf(node)} is ${label}` ? nameOf(node) : undefined;
  };
  const alike = groupBy(told, (each) => (nameIn(each) === undefined ? each.brief : each.label));
  return [...alike.values()].map((same) => {
    const names = [...new Set(same.flatMap((each) => nameIn(each) ?? []))].toSorted(compareNames);
    const who = names.length > 3 ? `${names.length} members` : listOf(names);
    const [{ brief, label }] = same;
    return displayText(names.length > 1 ? `${who} are ${label}` : brief, BRIEF_LENGTH);
  });
}

/** Sums up the problems in one line for the header: “a's disk is full; c is unreachable”. */
export function briefsOf(told: readonly Problem[], cluster: Cluster): string {
  const briefs = [...clausesOf(told, cluster)];
  // Capitalise the first clause, unless it may begin with a member's name.
  const begun = capital(briefs[0] ?? "");
  const [one] = told;
  if (
    one?.effect === "split" ||
    (one?.members.length === 0 && one.title !== one.brief) ||
    one?.title === begun
  )
    briefs[0] = begun;
  const named = briefs.slice(0, briefs.join("").length > BOTH_LENGTH || briefs.length > 2 ? 1 : 2);
  const more = briefs.length - named.length;
  return `${named.join("; ")}${more > 0 ? `, and ${countOf(more, "more problem")}` : ""}`;
}

/**
 * Says what the trouble means, or who is campaigning. `isView` is true for the view of a single
 * node, which may be cut off itself.
 */
export function outlookOf(
  trouble: WorstTrouble | undefined,
  { nodes }: Cluster,
  isView: boolean,
): string {
  if (trouble === "quorum-lost") {
    return isView ? "It may be cut off" : "Nothing can be committed";
  }
  return trouble === "leaderless" ? candidatesText({ nodes }) : "";
}

/** Says who is asking for votes. Empty if nobody is. */
export function candidatesText({ nodes }: Pick<Cluster, "nodes">): string {
  const candidates = [...nodes.values()].filter(
    (node) => isCandidate(node) && !node.isInactive && !node.isStale,
  );
  if (candidates.length === 0) return "";
  if (candidates.length > 2) return `${candidates.length} nodes are asking for votes`;
  return `${namesOf(candidates)} ${candidates.length === 1 ? "is" : "are"} asking for votes`;
}

/**
 * Says which of several leaders can't commit. A leader of an older term can't, because a majority
 * knows the newer term.
 */
function whoCannotCommit(claimants: readonly ClusterNode[]): string {
  const cutOff = claimants.filter(isIsolated);
  if (cutOff.length === 1) return `${namesOf(cutOff)} is cut off and can't commit`;
  const [older, newer] = claimants.toSorted(byTerm);
  const term = older?.raft?.term;
  if (term !== undefined && claimants.every(({ raft }) => raft?.term === term))
    return `They claim to lead the same term, ${term}: Raft allows one leader a term`;
  const isKnown = claimants.length === 2 && (older?.raft?.term ?? 0) < (newer?.raft?.term ?? 0);
  return isKnown && older?.raft?.term !== undefined
    ? `${nameOf(older)} has the older term and can't commit`
    : "Only a leader of the newest term can commit";
}

function byTerm(a: ClusterNode, b: ClusterNode): number {
  return (a.raft?.term ?? 0) - (b.raft?.term ?? 0);
}

function namesOf(nodes: readonly ClusterNode[]): string {
  return nodes.map(nameOf).join(" and ");
}

/**
 * The headline for several leaders: “Two leaders: node-1, node-2”, “4 leaders: node-1, node-2 and 2
 * more”.
 */
export function leadersText(names: readonly string[]): string {
  const count = names.length === 2 ? "Two" : `${names.length}`;
  const listed =
    names.length > 3
      ? `${names.slice(0, 2).join(", ")} and ${names.length - 2} more`
      : names.join(", ");
  return `${count} leaders: ${listed}`;
}
