/** Combines what the cluster reports about a member with the member's own figures. */
import { displayText } from "../../../../src/core/base/index.ts";
import { faultOf } from "../client/failure.ts";
import type { MemberFacts } from "../cluster-facts.ts";
import type { ClusterView } from "./cluster-view.ts";
import type { NodeAddress } from "./management-responses.ts";
import type { NodeMetricsClient } from "./node-metrics.ts";
import { type QueueLeadership, isOfLeaderTerm } from "./leadership.ts";

export interface MemberSources {
  readonly node: string;
  readonly cluster: ClusterView;
  /** Why the cluster's status is unknown; undefined while it is known. */
  readonly queueFailure: string | undefined;
  readonly metrics: Pick<NodeMetricsClient, "figures" | "failure" | "answeredAt">;
  readonly leaderTerm: QueueLeadership | undefined;
  /** RabbitMQ's record of the leader is outdated. */
  readonly isOld: boolean;
  /** The cluster was partitioned, so each node may name another leader. */
  readonly isPartitioned: boolean;
  readonly address: NodeAddress | undefined;
  /**
   * RabbitMQ's statistics are off, so the nodes' addresses are unknown and no metrics can be read.
   */
  readonly hasStatisticsOff: boolean;
  readonly now: number;
}

/** Nearly every request is answered within this time. */
const ANSWERED_MS = 250;
/** Figures older than this say nothing about the current term. */
const FIGURES_VALID_MS = 10_000;

export function rabbitMemberFacts(known: MemberSources): MemberFacts {
  const { node, address } = known;
  const presence = presenceOf(known);
  const common = { id: node, name: node, addr: address?.clients ?? "", learner: false };
  const isSilent = presence.silent !== undefined;
  const role = isSilent ? {} : roleOf(known);
  const fault = isSilent ? faultOf(known.metrics.failure()?.why) : undefined;
  const own = ownFigures(known, isSilent);
  return { ...common, ...role, ...presence, ...(fault && { fault }), ...own };
}

type Presence = Pick<MemberFacts, "silent" | "condition" | "remark">;

/** Whether the member is up, by the newest evidence from either the cluster or its own metrics. */
function presenceOf({ node, cluster, queueFailure, metrics }: MemberSources): Presence {
  const { view, hasMajority, isolated } = cluster;
  const failed = metrics.failure();
  const spokeAt = metrics.answeredAt();
  if (queueFailure !== undefined) {
    return spokeAt === undefined ? { silent: failed?.why.text ?? queueFailure } : {};
  }

  if (isolated.has(node)) return { condition: "isolated", remark: CUT_OFF };
  const lostSince = view.lostSince.get(node);
  if (lostSince !== undefined) {
    if (spokeAt !== undefined && spokeAt >= lostSince) {
      const hasQueue = (metrics.figures()?.answeredAt ?? -Infinity) >= lostSince;
      return hasQueue ? {} : { silent: "the queue is not running on this node", condition: "down" };
    }
    const silent = failed?.why.text ?? "not online";
    // A node that reaches no majority may be cut off itself, together with us.
    const isDown = hasMajority || failed?.why.kind === "refused";
    return isDown ? { silent, condition: "down" } : { silent };
  }

  // Failing metrics count only until a newer status lists the member as online, since they may just
  // be switched off. A status from right after the failure may still predate it.
  const isNewer = failed !== undefined && view.askedAt <= failed.since + ANSWERED_MS;
  return isNewer ? { silent: failed.why.text } : {};
}

const CUT_OFF = "it is running, but cut off from the others";

/** The member's role according to the cluster, or a remark that says why it is unknown. */
function roleOf(known: MemberSources): Pick<MemberFacts, "role" | "remark" | "leaderless"> {
  const { node, queueFailure, isOld, isPartitioned, cluster } = known;
  const { view, hasMajority, isDisputed } = cluster;
  const { leader, online, members } = view;
  if (queueFailure !== undefined || !online.has(node)) return { remark: "role not reported" };
  if (isPartitioned) return { remark: "the cluster was partitioned, and its records may differ" };
  if (isDisputed) return { remark: "nodes of the cluster name different leaders" };

  if (!hasMajority) {
    const remark = `no leader known: only ${online.size} of ${members.length} are online`;
    return { remark, leaderless: `online: ${displayText([...online].join(", "), 300)}` };
  }

  if (leader === undefined) return { remark: "no leader reported by the cluster" };
  if (isOld) return { remark: "the cluster's record of the leader is stale" };

  const role = leader === node ? "leader" : "follower";
  const remark = "role reported by the cluster";

  return {
    role,
    remark: known.hasStatisticsOff ? `${remark}; no term: statistics are off` : remark,
  };
}

type OwnFacts = Pick<MemberFacts, "term" | "commitIndex" | "lastApplied" | "lastLogIndex">;

function ownFigures(
  { node, metrics, leaderTerm, now }: MemberSources,
  isSilent: boolean,
): OwnFacts {
  const figures = metrics.figures();
  if (figures === undefined) return {};
  const { term, askedAt: _askedAt, answeredAt, ...indexes } = figures;
  // A silent member keeps its last figures.
  const isOld = !isSilent && now - answeredAt > FIGURES_VALID_MS;
  const isOfAnother = leaderTerm?.leader === node && !isOfLeaderTerm(leaderTerm, figures);
  // Drop an outdated term but keep the indexes, which never fall.
  return isOld || isOfAnother ? indexes : { ...indexes, term };
}
