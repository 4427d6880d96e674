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
import type { Problem } from "../protocol/index.ts";
import { isFromLogs } from "./freshness.ts";
import { causesFirst, worstFirst } from "./problem-order.ts";
import type { ClusterState } from "./standing.ts";

/** The worst that is known to be wrong, or is about to be: the type of its incident. */
export type WorstTrouble =
  | "quorum-lost"
  | "leaderless"
  | "two-leaders"
  | "quorum-at-risk"
  | "problem";

/** `claimants`: the nodes that claim to lead. Empty if the present state does not tell. */
export function causeOf(
  trouble: WorstTrouble | undefined,
  { nodes, counts, leaderlessSince }: Cluster,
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
    if (wasLeader && node.changedAt === leaderlessSince) return `${nameOf(node)} went down`;
  }
  return "";
}

/** The node whose view this is; undefined if it is not that of a single one. */
export function viewerOf({ nodes, counts }: Cluster): ClusterNode | undefined {
  return counts.exporters === 1 ? [...nodes.values()].find(isSingleExporter) : undefined;
}

interface Minority {
  readonly inactive: readonly ClusterNode[];
  /** So many could have elected a leader of their own, out of the viewer's sight. */
  readonly mayBeCutOff: boolean;
}

/** Of a single node's view without a majority: the inactive voters, if they are the whole reason. */
export function minorityOf(cluster: Cluster): Minority | undefined {
  const { counts, nodes } = cluster;
  if (viewerOf(cluster)?.isInactive !== false) return undefined;
  const inactive = [...nodes.values()].filter((node) => node.isInactive && !isLearner(node));
  if (counts.up + inactive.length !== counts.voters) return undefined;
  return { inactive, mayBeCutOff: inactive.length >= majorityOf(counts) };
}

/** “a and b are down”, “3 nodes are cut off”. */
export function absenceClause(names: readonly string[], how: string): string {
  const who = names.length > 2 ? `${names.length} nodes` : names.join(" and ");
  return `${who} ${names.length > 1 ? "are" : "is"} ${how}`;
}

/** A second problem is named if the header has room for both. */
const BOTH_LENGTH = 64;
const BRIEF_LENGTH = 120;

/** Those of the lasting problems that bring the state about. */
export function causesOf(
  state: ClusterState,
  cluster: Cluster,
  lasting: readonly Problem[],
): readonly Problem[] {
  const ofEffect = (wanted: Problem["effect"]): readonly Problem[] =>
    causesFirst(lasting.filter(({ effect }) => effect === wanted));
  // A bridge shows one group, whose leader works while other groups have none.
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

/** The source reaches no member, so its other problems are only what it saw last. */
export function saysAllUnreachable(
  { kind, effect, members }: Problem,
  { counts }: Cluster,
): boolean {
  return kind === "unreachable" && effect === "risk" && members.length >= counts.members;
}

/** One clause for the members that are in the same state: “a and c are probably down”. */
export function clausesOf(told: readonly Problem[], cluster: Cluster): readonly string[] {
  const nameIn = ({ members: [uuid = "", second], label, brief }: Problem): string | undefined => {
    const node = second === undefined ? cluster.nodes.get(uuid) : undefined;
    // Where the label is the whole of the clause, it can be said of several.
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

/** “a's disk is full; c is unreachable”. */
export function briefsOf(told: readonly Problem[], cluster: Cluster): string {
  const briefs = [...clausesOf(told, cluster)];
  // They begin a sentence, but a name keeps its case.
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

/** `isView`: it is the view of a single node, which may be cut off itself. */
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

/** Empty if nobody asks for votes. */
export function candidatesText({ nodes }: Pick<Cluster, "nodes">): string {
  const candidates = [...nodes.values()].filter(
    (node) => isCandidate(node) && !node.isInactive && !node.isStale,
  );
  if (candidates.length === 0) return "";
  if (candidates.length > 2) return `${candidates.length} nodes are asking for votes`;
  return `${namesOf(candidates)} ${candidates.length === 1 ? "is" : "are"} asking for votes`;
}

/** A majority knows the newest term, so that the leader of an older one commits nothing. */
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

/** “Two leaders: node-1, node-2”, “4 leaders: node-1, node-2 and 2 more”. */
export function leadersText(names: readonly string[]): string {
  const count = names.length === 2 ? "Two" : `${names.length}`;
  const listed =
    names.length > 3
      ? `${names.slice(0, 2).join(", ")} and ${names.length - 2} more`
      : names.join(", ");
  return `${count} leaders: ${listed}`;
}
