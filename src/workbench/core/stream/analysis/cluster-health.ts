/**
 * Works out a cluster's health, which is whether it works, from the roles of its nodes and its
 * current problems. It is the first part of the situation.
 *
 * For example, five voters are up and a leads, but a problem says that e has lost its vote. The
 * state is `degraded`, with 4 voters `working`, 1 `lost` and 1 `spare`.
 */
import { countOf, listOf } from "#viewer/core/base/index.ts";
import {
  type Assessment,
  type Cluster,
  type ClusterNode,
  assess,
  followedAmong,
  hasMajority,
  isLearner,
  isTakingPart,
  isUnreachable,
  lacksLog,
  majorityOf,
  missedBy,
  nameOf,
  seesOnlyMinority,
  unheardStatelessPeers,
  isFromLogs,
  isMember,
} from "#viewer/core/cluster/index.ts";
import {
  type ClusterState,
  type Effect,
  type Problem,
  STATES,
  originTraits,
} from "#viewer/core/protocol/index.ts";

export { type ClusterState, STATES };

/** Whether writes fail, or may be lost, in this state. */
export function isOutageState(state: ClusterState): state is "split" | "no-leader" | "no-writes" {
  return STATES.indexOf(state) < STATES.indexOf("degraded");
}

/** The evidence for “healthy” that is missing. */
export interface MissingEvidence {
  /** What is missing, as a clause that follows “Health not confirmed:” or “n1 leads, but”. */
  readonly clause: string;
  /** It is not even confirmed that the leader leads. */
  readonly isOfLeader?: boolean;
  /** A voter that is listed as up is not heard, so the list must not be counted. */
  readonly isOfVoter?: true;
}

export interface ClusterHealth {
  readonly state: ClusterState;
  readonly leaders: readonly ClusterNode[];
  /** The voters that are known to work: up, joined and caught up. */
  readonly working: number;
  /** The voters that are known not to work. */
  readonly lost: number;
  /** How many more voters may fail; negative without a majority, undefined if it is not known. */
  readonly spare: number | undefined;
  /** Why the state is `unknown`, although no problem lasts. */
  readonly doubt?: MissingEvidence;
  /** The member whose own view all this is. */
  readonly view?: ClusterNode;
  /** How many of the working voters are confirmed first-hand. Absent in a follower's own view. */
  readonly confirmed?: number | undefined;
}

/**
 * Works out whether the cluster works. Only its members, counts and origin are read. `ongoing` are
 * the problems at that instant, and `doubt` is the evidence for “healthy” that is missing then.
 */
export function assessHealth(
  cluster: Cluster,
  ongoing: readonly Problem[],
  doubt?: MissingEvidence,
): ClusterHealth {
  const health = limitedToView(assessGroupHealth(cluster, ongoing, doubt), cluster, doubt);
  const reported = cluster.origin?.status;
  // For a cluster of many Raft groups, use the source's own verdict: the nodes' roles show only one
  // group.
  return reported?.headline === undefined ? health : { ...health, state: reported.state };
}

/** Withdraws what local views can't show: a daemon can confirm only the members that it hears. */
function limitedToView(
  health: ClusterHealth,
  cluster: Cluster,
  doubt?: MissingEvidence,
): ClusterHealth {
  const view = findViewingMember(cluster);
  if (view !== undefined && view.role !== "leader") {
    return limitToFollowerView({ ...health, view, spare: undefined }, cluster, doubt);
  }

  if (view === undefined && doubt?.isOfVoter) return { ...health, spare: undefined };

  // `spare` holds only if all working voters are confirmed, or if too few work anyway.
  const { working, spare } = health;
  const heard = view?.inferred.view?.heard ?? countWitnessedVoters(health, cluster) ?? working;
  const confirmed = Math.min(working, heard);
  const isCounted = confirmed === working || (spare ?? 0) < 0;

  return { ...health, ...(view && { view }), confirmed, spare: isCounted ? spare : undefined };
}

/** The member whose own view the stream is, if there is only one exporter. */
function findViewingMember({ nodes, counts }: Cluster): ClusterNode | undefined {
  if (counts.exporters !== 1) return undefined;
  return [...nodes.values()].find((node) => node.inferred.view?.isOwn && !node.isStale);
}

/** Corrects the state for the view of a member that doesn't lead, and so hears few others. */
function limitToFollowerView(
  health: ClusterHealth,
  { counts }: Cluster,
  doubt?: MissingEvidence,
): ClusterHealth {
  const { state, leaders } = health;
  const knowsLeader = leaders.length > 0;
  if (knowsLeader && doubt?.isOfLeader) {
    return { ...health, state: "unknown", leaders: [], doubt };
  }

  if (hasMajority(counts) !== "no") return health;

  // In its own view, a member without a majority and without a known leader has none.
  if (state === "unknown" && !knowsLeader) return { ...health, state: "no-leader" };
  // The leader may well reach the members that a follower doesn't.
  if (state === "no-writes") return { ...health, state: "degraded" };

  return health;
}

/** Counts the voters that the exporters hear, except those that the leader misses. */
function countWitnessedVoters({ leaders }: ClusterHealth, cluster: Cluster): number | undefined {
  const witnesses = cluster.origin?.witnesses;
  if (witnesses === undefined) return undefined;

  const missed = missedBy(leaders[0]?.uuid ?? "", cluster);
  const isVoter = (uuid: string): boolean => !isLearner(cluster.nodes.get(uuid) ?? { flags: [] });
  return witnesses.heard.filter((uuid) => !missed.includes(uuid) && isVoter(uuid)).length;
}

/**
 * The health of the one Raft group whose roles are shown. The states are tried from the worst to
 * the best: several leaders, no leader, failing writes, degraded, and healthy.
 */
export function assessGroupHealth(
  cluster: Cluster,
  ongoing: readonly Problem[],
  ownDoubt?: MissingEvidence,
): ClusterHealth {
  const evidence = gatherEvidence(cluster, ongoing);
  const { voters, nonVoting } = evidence;
  if (cluster.origin?.inconclusive || bridgeReachesNobody(evidence)) {
    return { state: "unknown", leaders: [], working: 0, lost: 0, spare: undefined };
  }

  const leaders = findLeaders(evidence);
  if (hasEffect(ongoing, "split") || leaders.length > 1) {
    return { state: "split", leaders, ...voters };
  }

  const [leader] = leaders;
  if (leader === undefined || isTakingPart(leader) !== "yes") {
    if (provesNoLeader(evidence)) return { state: "no-leader", leaders: [], ...voters };

    const doubt = ongoing.length === 0 ? findMissingStates(cluster) : undefined;
    return { state: "unknown", leaders: [], ...voters, ...(doubt && { doubt }) };
  }

  if (provesFailingWrites(evidence)) return { state: "no-writes", leaders, ...voters };
  // The leader has failed, and nothing says yet who took over.
  if (nonVoting.has(leader.uuid)) return { state: "unknown", leaders: [], ...voters };
  if (seesOnlyMinority(cluster.counts)) return { state: "unknown", leaders, ...voters };

  if (isDegraded(evidence)) {
    // If some voter's health is in doubt, it is unknown how many more may fail.
    const isSpareInDoubt = ownDoubt !== undefined && (voters.spare ?? 0) > 0;
    const spare = isSpareInDoubt ? undefined : voters.spare;
    return { state: "degraded", leaders, ...voters, spare };
  }

  return confirmHealth(evidence, leaders, ownDoubt);
}

/** What the rules below judge a Raft group by. */
interface Evidence extends Pick<Assessment, "leadership" | "claimants" | "majority"> {
  readonly cluster: Cluster;
  readonly ongoing: readonly Problem[];
  /** The members that a problem keeps from voting. */
  readonly nonVoting: ReadonlySet<string>;
  readonly voters: Pick<ClusterHealth, "working" | "lost" | "spare">;
}

function gatherEvidence(cluster: Cluster, ongoing: readonly Problem[]): Evidence {
  const { leadership, claimants, majority, spare } = assess(cluster);
  const nonVoting = new Set(membersWithEffect(ongoing, "no-vote"));
  const voters = countWorking(cluster, nonVoting, spare);
  return { cluster, ongoing, leadership, claimants, majority, nonVoting, voters };
}

function hasEffect(problems: readonly Problem[], effect: Effect): boolean {
  return problems.some((problem) => problem.effect === effect);
}

function membersWithEffect(problems: readonly Problem[], effect: Effect): readonly string[] {
  return problems.filter((problem) => problem.effect === effect).flatMap(({ members }) => members);
}

/** A bridge that reaches nobody may be cut off itself, so its earlier problems prove nothing. */
function bridgeReachesNobody({ cluster, ongoing, leadership }: Evidence): boolean {
  const { counts } = cluster;
  if (isFromLogs(cluster) || leadership !== "unknown") return false;
  if (counts.membersUp + counts.membersDown > 0) return false;

  // A member that may be cut off from its peers still reports its role, so the bridge reaches it.
  const reachesCutOffMember = hasEffect(ongoing, "no-leader") && counts.mayLead < counts.voters;
  return !reachesCutOffMember;
}

function findLeaders({ cluster, ongoing, claimants }: Evidence): readonly ClusterNode[] {
  if (!hasEffect(ongoing, "split")) return newestOf(followedAmong(claimants, cluster));

  // Add the leaders that the problem names: the other side's may not have the role here.
  const named = membersWithEffect(ongoing, "split").flatMap(
    (uuid) => cluster.nodes.get(uuid) ?? [],
  );
  return [...new Set([...claimants, ...named])];
}

function lacksMajority({ cluster: { counts }, voters }: Evidence): boolean {
  return counts.listed > 0 && counts.voters - voters.lost < majorityOf(counts);
}

function provesNoLeader(evidence: Evidence): boolean {
  const { cluster, ongoing, leadership } = evidence;
  if (leadership === "none" || hasEffect(ongoing, "no-leader")) return true;

  // What a single exporter can't reach may have a leader of its own.
  return lacksMajority(evidence) && cluster.counts.exporters === 0;
}

function provesFailingWrites(evidence: Evidence): boolean {
  const { ongoing } = evidence;
  return (
    lacksMajority(evidence) || hasEffect(ongoing, "no-writes") || hasEffect(ongoing, "no-leader")
  );
}

function isDegraded({ cluster, ongoing, claimants }: Evidence): boolean {
  const { membersDown, absent } = cluster.counts;
  const isMemberAway = membersDown + absent > 0 || hasUnreachableVoter(cluster);
  return ongoing.length > 0 || claimants.length > 1 || isMemberAway;
}

/** Nothing is known to be wrong. That is `healthy` with enough evidence, and `unknown` without. */
function confirmHealth(
  { cluster, majority, voters }: Evidence,
  leaders: readonly ClusterNode[],
  ownDoubt?: MissingEvidence,
): ClusterHealth {
  const clause = cluster.origin?.doubt;
  const doubt: MissingEvidence | undefined =
    clause === undefined ? (findMissingStates(cluster) ?? ownDoubt) : { clause };
  if (doubt !== undefined) {
    return { state: "unknown", leaders: doubt.isOfLeader ? [] : leaders, doubt, ...voters };
  }

  const isConfirmed = isFromLogs(cluster) ? logsProveHealth(cluster, majority) : majority === "yes";
  return { state: isConfirmed ? "healthy" : "unknown", leaders, ...voters };
}

function logsProveHealth(
  { nodes, counts, origin }: Cluster,
  majority: Assessment["majority"],
): boolean {
  // Incomplete logs never prove health, because the missing part may show anything.
  if (origin?.warning !== undefined) return false;
  if (majority === "yes") return true;

  // Silence is enough, because a member that loses its leader logs that. But the logs must cover
  // the cluster: a few lines of one member don't.
  const hasAllLogs = counts.voters > 2 && ![...nodes.values()].some(lacksLog);
  return counts.listed > 0 || hasAllLogs;
}

/** Names the peers that have neither a state nor a reply, if it takes them to make a majority. */
function findMissingStates({ nodes, counts }: Cluster): MissingEvidence | undefined {
  const mayMatter = hasMajority(counts) !== "yes";
  const peers = counts.mayLead > 0 && mayMatter ? unheardStatelessPeers(nodes) : [];
  if (peers.length === 0) return undefined;

  const names = peers.length > 3 ? countOf(peers.length, "peer") : listOf(peers.map(nameOf));
  const noReply = counts.leaders > 0 ? ", and no reply has been recognised" : "";
  return { clause: `the exporter sends no "state" for ${names}${noReply}` };
}

/**
 * Counts the voters. Those in `out` have a problem that keeps them from voting, and count as lost
 * even if they are up. `tolerated` is the number of spare voters without such problems.
 */
function countWorking(
  cluster: Cluster,
  out: ReadonlySet<string>,
  tolerated: number | undefined,
): Pick<ClusterHealth, "working" | "lost" | "spare"> {
  const { counts } = cluster;
  const participation = [...out].flatMap((uuid) => {
    const node = cluster.nodes.get(uuid);
    // Skip non-voters. That includes a removed member that goes on asking for votes.
    return node && isMember(node) && !isLearner(node) ? isTakingPart(node) : [];
  });

  const working = counts.up - participation.filter((takesPart) => takesPart === "yes").length;
  const lost = counts.down + participation.filter((takesPart) => takesPart !== "no").length;
  if (out.size === 0) return { working, lost, spare: tolerated };

  const isCounted = counts.listed > 0 && working + lost === counts.voters;
  const rest = working - majorityOf(counts);

  // As in `tolerableFailures`: only the leader knows whose replies arrive.
  const isKnown = isCounted && (rest <= 0 || counts.unasked === 0);
  return { working, lost, spare: isKnown ? rest : undefined };
}

/**
 * Whether the source can't reach some voter. `counts.absent` doesn't cover this: an unreachable
 * voter that is seen sending heartbeats has no `absence`, since it may lead.
 */
function hasUnreachableVoter({ nodes, counts, origin }: Cluster): boolean {
  if (counts.mayLead === 0 || !originTraits(origin).hasMemberReports) return false;
  return [...nodes.values()].some(
    (node) => node.role === "unknown" && isUnreachable(node) && !node.isStale && !isLearner(node),
  );
}

/**
 * Keeps the claimants of the newest term, or of no known term. One with an older term was deposed
 * and hasn't noticed yet.
 */
function newestOf(claimants: readonly ClusterNode[]): readonly ClusterNode[] {
  const newest = Math.max(...claimants.map(({ raft }) => raft?.term ?? 0));
  return claimants.filter(({ raft }) => (raft?.term ?? newest) === newest);
}
