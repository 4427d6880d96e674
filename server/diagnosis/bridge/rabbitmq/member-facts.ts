/**
 * Works out the facts about one member of a RabbitMQ quorum queue, from two sources:
 * - The queue's *status*, from the management API: who leads, and which members are online.
 * - The *metrics* of the member's own node, whose *figures* are its term and log indexes.
 *
 * The two are polled separately, so they may disagree. The newer one then counts.
 */
import { displayText } from "#viewer/core/base/index.ts";
import { faultOf } from "../client/failure.ts";
import type { MemberFacts } from "../cluster-facts.ts";
import type { ClusterView } from "./cluster-view.ts";
import type { NodeAddress } from "./management-responses.ts";
import type { NodeMetricsClient } from "./node-metrics.ts";
import { type QueueLeadership, isOfLeaderTerm } from "./leadership.ts";

export interface MemberSources {
  /** The name of the member's node, such as `rabbit@host-1`. */
  readonly node: string;
  /** The queue's status, merged from all nodes that were asked. */
  readonly cluster: ClusterView;
  /** Why the queue's status is unknown; undefined while it is known. */
  readonly queueFailure: string | undefined;
  readonly metrics: Pick<NodeMetricsClient, "figures" | "failure" | "answeredAt">;
  /** The leader that RabbitMQ names, and what is needed to recognise its term. */
  readonly leaderTerm: QueueLeadership | undefined;
  /** RabbitMQ's record of the leader is outdated. */
  readonly isLeaderRecordStale: boolean;
  /** The cluster was partitioned, so each node may name another leader. */
  readonly isPartitioned: boolean;
  readonly address: NodeAddress | undefined;
  /**
   * RabbitMQ's statistics are off, so the nodes' addresses are unknown and no metrics can be read.
   */
  readonly hasStatisticsOff: boolean;
  /** On the process clock, like all times here. */
  readonly now: number;
}

/** Nearly every request is answered within this time. */
const ANSWERED_MS = 250;
/** Figures older than this say nothing about the current term. */
const FIGURES_VALID_MS = 10_000;

const CUT_OFF = "it is running, but cut off from the others";

export function buildRabbitMemberFacts(sources: MemberSources): MemberFacts {
  const { node, address, metrics } = sources;
  const identity = { id: node, name: node, addr: address?.clients ?? "", learner: false };

  // A silent member has no role. Instead, we say how our connections to it fail.
  const presence = judgePresence(sources);
  const isSilent = presence.silent !== undefined;
  const role = isSilent ? {} : judgeRole(sources);
  const fault = isSilent ? faultOf(metrics.failure()?.why) : undefined;

  const figures = pickValidFigures(sources, isSilent);
  return { ...identity, ...role, ...presence, ...(fault && { fault }), ...figures };
}

/** What is wrong with a member. Empty if it is up, as far as we know. */
type Presence = Pick<MemberFacts, "silent" | "condition" | "remark">;

/** Decides whether the member is up, by the newest evidence from the status or its own metrics. */
function judgePresence(sources: MemberSources): Presence {
  const { node, cluster, queueFailure, metrics } = sources;
  const failure = metrics.failure();

  // Without a status, only the metrics can show that the member is up.
  if (queueFailure !== undefined) {
    const isAnswering = metrics.answeredAt() !== undefined;
    return isAnswering ? {} : { silent: failure?.why.text ?? queueFailure };
  }

  if (cluster.isolated.has(node)) return { condition: "isolated", remark: CUT_OFF };

  const offlineSince = cluster.view.lostSince.get(node);
  if (offlineSince !== undefined) return judgeOfflineMember(sources, offlineSince);

  // Failing metrics count only until a newer status lists the member as online, since they may just
  // be switched off. A status from right after the failure may still predate it. If the metrics
  // fail from 10.0 s on, a status asked for at 10.2 s doesn't count yet, but one at 10.3 s does.
  if (failure === undefined) return {};
  const isFailureNewer = cluster.view.askedAt <= failure.since + ANSWERED_MS;
  return isFailureNewer ? { silent: failure.why.text } : {};
}

/** Judges a member that the status has not listed as online since `offlineSince`. */
function judgeOfflineMember({ cluster, metrics }: MemberSources, offlineSince: number): Presence {
  // If its node has answered since, the node runs. The member does if the answer had its figures.
  const answeredAt = metrics.answeredAt();
  if (answeredAt !== undefined && answeredAt >= offlineSince) {
    const runsQueue = (metrics.figures()?.answeredAt ?? -Infinity) >= offlineSince;
    return runsQueue ? {} : { silent: "the queue is not running on this node", condition: "down" };
  }

  // If the status is from a node that reaches no majority, that node may be cut off itself,
  // together with us. Then only a refused connection shows that the member is down.
  const why = metrics.failure()?.why;
  const silent = why?.text ?? "not online";
  const isDown = cluster.hasMajority || why?.kind === "refused";
  return isDown ? { silent, condition: "down" } : { silent };
}

/** The member's role according to the status, or a remark that says why it is unknown. */
function judgeRole(sources: MemberSources): Pick<MemberFacts, "role" | "remark" | "leaderless"> {
  const { node, queueFailure, isLeaderRecordStale, isPartitioned, cluster } = sources;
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
  if (isLeaderRecordStale) return { remark: "the cluster's record of the leader is stale" };

  const role = leader === node ? "leader" : "follower";
  const remark = "role reported by the cluster";

  return {
    role,
    remark: sources.hasStatisticsOff ? `${remark}; no term: statistics are off` : remark,
  };
}

type OwnFacts = Pick<MemberFacts, "term" | "commitIndex" | "lastApplied" | "lastLogIndex">;

/** The member's own log indexes, and its term unless that may be outdated. */
function pickValidFigures(
  { node, metrics, leaderTerm, now }: MemberSources,
  isSilent: boolean,
): OwnFacts {
  const figures = metrics.figures();
  if (figures === undefined) return {};
  const { term, askedAt: _askedAt, answeredAt, ...indexes } = figures;

  // A silent member keeps its last figures, however old they are.
  const hasExpired = !isSilent && now - answeredAt > FIGURES_VALID_MS;
  // The metrics lag by up to 5 s. A member that has just won term 8 may still report term 7, in
  // which another one led.
  const predatesElection = leaderTerm?.leader === node && !isOfLeaderTerm(leaderTerm, figures);

  // Drop an outdated term but keep the indexes, which never fall.
  return hasExpired || predatesElection ? indexes : { ...indexes, term };
}
