/**
 * A *draft* is a mutable copy of the cluster. The stream state keeps one open for a whole burst of
 * messages. That copies the nodes only once, so 20,000 changes a second stay cheap.
 */
import type { Instant } from "../base/index.ts";
import type { Cluster } from "./cluster.ts";
import type { ClusterNode } from "./cluster-node.ts";
import type { VoterCounts } from "./voter-counts.ts";

/** A copy of the cluster that messages change in place. `Cluster` describes the fields. */
export interface ClusterDraft {
  nodes: Map<string, ClusterNode>;
  origin: Cluster["origin"];
  cuts: Cluster["cuts"];
  isDescribed: boolean;
  omitsBlanks: Cluster["omitsBlanks"];
  leaderlessSince: Instant | undefined;
  noMajoritySince: Instant | undefined;
  abridgedUntil: Instant | undefined;
  reachEndedAt: Instant | undefined;
  nextOrder: number;
  removed: Cluster["removed"];
  voterChange: Cluster["voterChange"];
  /** The message that is being applied may report a change that happened much earlier. */
  isTimeUnknown: boolean | undefined;
  readonly counts: { -readonly [K in keyof VoterCounts]: VoterCounts[K] };
}

export function openDraft(cluster: Cluster): ClusterDraft {
  return copyWith(cluster, new Map(cluster.nodes));
}

/** Turns the draft into a cluster. The two share their nodes, so don't use the draft again. */
export function closeDraft(draft: ClusterDraft): Cluster {
  return copyWith(draft, draft.nodes);
}

/** Drafts and clusters have the same fields, so that code which reads both sees one hidden class. */
function copyWith(cluster: Cluster, nodes: ClusterDraft["nodes"]): ClusterDraft {
  return {
    nodes,
    origin: cluster.origin,
    cuts: cluster.cuts,
    isDescribed: cluster.isDescribed,
    omitsBlanks: cluster.omitsBlanks,
    leaderlessSince: cluster.leaderlessSince,
    noMajoritySince: cluster.noMajoritySince,
    abridgedUntil: cluster.abridgedUntil,
    reachEndedAt: cluster.reachEndedAt,
    nextOrder: cluster.nextOrder,
    removed: cluster.removed,
    voterChange: cluster.voterChange,
    isTimeUnknown: undefined,
    counts: { ...cluster.counts },
  };
}
