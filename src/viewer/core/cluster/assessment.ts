/**
 * Assesses a cluster: who leads, whether there is a majority, and how many more voters may fail.
 * The header, graph, tables, exports and history all use this one assessment.
 */
import { entryOf } from "../base/index.ts";
import { type Origin, originTraits } from "../protocol/index.ts";
import { type ClusterNode, isLeading, isCutOff, isLearner } from "./cluster-node.ts";
import { type Cluster, type KnownNodes, LOCAL_VIEW_NODES_LIMIT, leadersOf } from "./cluster.ts";
import {
  type YesNoUnknown,
  type VoterCounts,
  hasMajority,
  isLeaderless,
  isTakingPart,
  majorityOf,
  tolerableFailures,
  seesOnlyMinority,
} from "./voter-counts.ts";

export interface Assessment {
  /**
   * How many nodes lead. `none` means that this is known, and not just that no leader was reported.
   */
  readonly leadership: "one" | "several" | "none" | "unknown";
  /** All nodes that claim to lead, including those that can't act as leader. */
  readonly claimants: readonly ClusterNode[];
  /** Whether nobody leads; nodes that are cut off may still claim to. */
  readonly leaderless: YesNoUnknown;
  readonly majority: YesNoUnknown;
  /** How many more voters may fail; negative without a majority, undefined if it is not known. */
  readonly spare: number | undefined;
}

export function assess(cluster: Cluster): Assessment {
  const claimants = leadersOf(cluster);
  const counted = assessCounts(cluster.counts, claimants.length);
  const assessed = { ...withIndirectVotes(counted, cluster.nodes, cluster.origin), claimants };
  const isOvercounted = (assessed.spare ?? 0) > 0 && hasVoterOnFringe(cluster);
  return isOvercounted ? { ...assessed, spare: undefined } : assessed;
}

/**
 * Whether a voter counts as up, although the reported cuts keep it from a majority. It takes part
 * only if one of its few neighbours leads, so it can't make up for a failure.
 */
function hasVoterOnFringe({ cuts, nodes, counts }: Cluster): boolean {
  if (cuts === undefined) return false;
  const isUp = (uuid: string): boolean => {
    const node = nodes.get(uuid);
    return node !== undefined && !isLearner(node) && isTakingPart(node) === "yes";
  };

  const missed = new Map<string, Set<string>>();
  for (const { from, to } of cuts) {
    if (!isUp(from) || !isUp(to)) continue;
    entryOf(missed, from, () => new Set()).add(to);
    entryOf(missed, to, () => new Set()).add(from);
  }

  return [...missed.values()].some(({ size }) => counts.up - size < majorityOf(counts));
}

/**
 * Corrects "no majority" for a simulation with cut links. The simulator calls a leader cut off if
 * its own links reach no majority, but any other voter only if it can't be part of one. So while
 * all voters run, one that is not cut off proves a majority, which may need that leader's vote.
 */
export function withIndirectVotes(
  counted: CountsAssessment,
  nodes: KnownNodes["nodes"],
  origin: Origin | undefined,
): CountsAssessment {
  if (counted.majority !== "no" || !origin?.cuts || !originTraits(origin).isSimulation) {
    return counted;
  }
  const voters = [...nodes.values()].filter((node) => !isLearner(node));
  const isProven =
    voters.every(({ isInactive }) => !isInactive) &&
    voters.some((node) => isTakingPart(node) === "yes");
  return isProven ? { ...counted, majority: "yes", spare: undefined } : counted;
}

export type CountsAssessment = Omit<Assessment, "claimants">;

/**
 * Like `assess`, for callers that have only the counts. `claimants` is how many nodes claim to
 * lead.
 */
export function assessCounts(counts: VoterCounts, claimants: number): CountsAssessment {
  const leaderless = isLeaderless(counts);
  const majority = hasMajority(counts);
  const leadership = leadershipOf(
    claimants,
    leaderless,
    seesOnlyMinority(counts) ? "no" : majority,
  );
  return { leadership, leaderless, majority, spare: tolerableFailures(counts) };
}

function leadershipOf(
  claimants: number,
  leaderless: YesNoUnknown,
  majority: YesNoUnknown,
): Assessment["leadership"] {
  if (claimants > 1) return "several";
  if (leaderless === "yes") return "none";
  // Without a majority, a claim to lead is unconfirmed or out of date.
  return leaderless === "no" && majority !== "no" ? "one" : "unknown";
}

/** Whether the source's word that a member runs is a sign of life, and not one daemon's guess. */
export function isConfirmedRunning(
  { uuid, inferred: { view } }: ClusterNode,
  { nodes, counts, origin }: KnownNodes,
): boolean {
  if (origin?.witnesses !== undefined) return origin.witnesses.heard.includes(uuid);
  if (view !== undefined || counts.exporters === 0) return true;
  return (
    nodes.size > LOCAL_VIEW_NODES_LIMIT || ![...nodes.values()].some((node) => node.inferred.view)
  );
}

/** The members that this one is known not to reach, in a merged stream. */
export function missedBy(uuid: string, { origin }: KnownNodes): readonly string[] {
  return origin?.reach?.find(({ from }) => from === uuid)?.misses ?? [];
}

/**
 * Leaves out the leaders that miss too many voters for a majority, if another doesn't. That tells a
 * deposed leader from its successor where there are no terms.
 */
export function followedAmong(
  claimants: readonly ClusterNode[],
  cluster: KnownNodes,
): readonly ClusterNode[] {
  if (claimants.length < 2 || claimants.every(({ raft }) => raft?.term !== undefined)) {
    return claimants;
  }

  const { nodes, counts } = cluster;
  const followed = claimants.filter(({ uuid }) => {
    const missed = missedBy(uuid, cluster).flatMap((each) => nodes.get(each) ?? []);
    const voters = missed.filter((node) => !isLearner(node) && isTakingPart(node) !== "no");
    return counts.voters - counts.down - voters.length >= majorityOf(counts);
  });

  return followed.length > 0 ? followed : claimants;
}

/** Why a running node can't perform its role. */
export type Obstacle = "cut off" | "no majority";

export function obstacleOf(node: ClusterNode, { counts }: Cluster): Obstacle | undefined {
  if (isCutOff(node)) return "cut off";
  // In a single node's view, “no majority” is known only of that node itself.
  const isAboutIt = counts.exporters === 0 || node.isExporter;
  return isAboutIt && isLeading(node) && hasMajority(counts) === "no" ? "no majority" : undefined;
}
