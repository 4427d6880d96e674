/**
 * Works out the *situation*: what is known of a cluster at one instant, as data. The header, the
 * sentence above the picture, the first card, announcements, alarms and `status` only word it.
 *
 * `gatherFacts` gathers the facts, and `conclude` picks the main thing to say: first from the members'
 * roles, and then from the ongoing problems, which may override it. For three voters:
 *
 * | what is known                               | kind        | level                     |
 * | ------------------------------------------- | ----------- | ------------------------- |
 * | a leads, b and c follow                     | led         | good                      |
 * | a leads, c is down                          | led         | warning                   |
 * | a is down, b is a candidate                 | leaderless  | warning, bad past `grace` |
 * | a leads, but a full disk stops writes       | writes-fail | bad                       |
 */
import { type Duration, type Instant, START, instant, since } from "#viewer/core/base/index.ts";
import {
  type Assessment,
  type Cluster,
  type ClusterNode,
  assess,
  isIsolated,
  seesOnlyMinority,
  isFromLogs,
} from "#viewer/core/cluster/index.ts";
import { type Problem, type ReportedProblem, followsLeader } from "#viewer/core/protocol/index.ts";
import { type PartitionLeaders, partitionAmong, partitionLeaders } from "../partitions/index.ts";
import type { Partition } from "#viewer/core/picture/overlays/index.ts";
import { type Cause, fateOfLeader, causesOf, rivalryOf } from "./causes.ts";
import { type WatchedTime, doubtOfRivals } from "./listed-rivals.ts";
import { mainProblemOf } from "./main-problem.ts";
import { type Members, confinedViewerOf, membersByPart } from "./members.ts";
import {
  type MissingEvidence,
  type ClusterHealth,
  isOutageState,
  assessHealth,
} from "./cluster-health.ts";

export type TimedOutage = "leaderless" | "quorum-lost";

/** When a time without a leader or a majority began, according to the history's incidents. */
export interface OutageClock {
  readonly begin: Instant;
  /** If false, it may have begun earlier. */
  readonly isExact: boolean;
  /** At first, a member without a majority still claimed to lead. */
  readonly hadClaimant: boolean;
  /** The leader whose crash began it. */
  readonly crashed: string | undefined;
}

/** What is known besides the members' own reports. */
interface Circumstances {
  readonly at?: Instant;
  /** For this long a missing leader is only a warning, because elections take time. */
  readonly grace?: Duration;
  /** The problems that are ongoing at `at`. */
  readonly ongoing?: readonly ReportedProblem[] | undefined;
  readonly doubt?: MissingEvidence | undefined;
  /** The sides that the messages show, perhaps before a problem says so. */
  readonly partition?: Partition | undefined;
  /** Without it, two listed leaders are believed at once. */
  readonly watched?: WatchedTime | undefined;
  /** Called only during an outage. Without it, an outage is timed from the members' roles. */
  readonly readClock?: (type: TimedOutage) => OutageClock | undefined;
}

interface Facts extends ClusterHealth, Members, Pick<Assessment, "claimants" | "majority"> {
  readonly cluster: Cluster;
  readonly at: Instant;
  readonly ongoing: readonly ReportedProblem[];
  /** The ongoing problems that cause the state, the most telling first. */
  readonly causes: readonly Problem[];
  /** The problem that explains why writes fail, or why the cluster is degraded. */
  readonly mainProblem: Problem | undefined;
  /** The node that reports to us, if it reaches no majority. */
  readonly confinedViewer: ClusterNode | undefined;
  readonly partition: (Partition & PartitionLeaders) | undefined;
  /** The voters that work are on several sides, so their number says nothing of a majority. */
  readonly areVotersApart: boolean;
  /** Those that still claim to lead beside the one leader, and can't commit. */
  readonly deposed: readonly ClusterNode[];
  /** Of several claimants, the only one that can commit. */
  readonly committer: ClusterNode | undefined;
}

export type SituationKind =
  | "no-members"
  /** There are many Raft groups, and `origin.status` has the source's verdict on them. */
  | "groups"
  | "led"
  | "writes-fail"
  | "rival-leaders"
  | "leaderless"
  | "no-majority"
  /** The leader is out of sight, and others ask for votes. */
  | "electing"
  /** A member claims to lead, but no majority is in sight. */
  | "claimed"
  | "leader-unconfirmed"
  /** No known member leads, but there may be others. */
  | "no-known-leader"
  /** A problem is known, but not who leads. */
  | "only-problem"
  | "unknown";

/** The worst thing that is wrong, or is about to be. It is also the incident's type. */
export type WorstTrouble =
  | "quorum-lost"
  | "leaderless"
  | "two-leaders"
  | "quorum-at-risk"
  | "problem";

/** The main thing to say about the facts. */
interface Conclusion {
  readonly kind: SituationKind;
  /** `bad`: no leader, two leaders, no majority, or failing writes. */
  readonly level: "unknown" | "good" | "warning" | "bad";
  readonly trouble?: WorstTrouble | undefined;
  /** The leader, the claimant or the rivals that `kind` speaks of. */
  readonly subjects?: readonly ClusterNode[];
  /** When the leader took over, or the leader or the majority was lost, if that was seen. */
  readonly begin?: Instant | undefined;
  readonly beganUnseen?: true | undefined;
  /** What the members' states show of the cause. */
  readonly cause?: Cause | undefined;
  /** What is happening, or what follows. */
  readonly outlook?:
    | "election"
    | "no-commits"
    | "too-few"
    | "may-be-cut-off"
    | "out-of-reach"
    | undefined;
  /** A problem lasts that is not known to stop writes. */
  readonly hasProblem?: boolean;
  /** Nothing is known to be wrong, but `doubt` keeps the cluster from being called healthy. */
  readonly isInDoubt?: true;
  /** The leader that is cut off while no other leads. */
  readonly cutOffLeader?: ClusterNode | undefined;
}

export interface Situation extends Facts, Conclusion {
  readonly outageClock?: OutageClock;
}

const RIVALS_IN_DOUBT = {
  kind: "leader-unconfirmed",
  state: "unknown",
  level: "unknown",
  isInDoubt: true,
  leaders: [],
  deposed: [],
  committer: undefined,
} as const;

/** Decides who leads and what is wrong, and since when. */
export function assessSituation(cluster: Cluster, circumstances: Circumstances = {}): Situation {
  const { grace = 0, readClock, watched } = circumstances;
  const assessment = assess(cluster);
  const facts = gatherFacts(cluster, assessment, circumstances);

  const doubt = watched && doubtOfRivals(assessment.claimants, cluster, watched);
  if (doubt) return { ...facts, ...RIVALS_IN_DOUBT, doubt };

  // A missing leader counts as bad only after `grace`, so the conclusion needs the outage's age.
  const readOutageClock =
    isOutageState(facts.state) && !isFromLogs(cluster) ? readClock : undefined;
  const outageClock = readOutageClock?.("leaderless");
  const begin = outageClock?.begin ?? cluster.leaderlessSince ?? facts.at;
  const isPastGrace = since(begin, facts.at) >= grace;
  const conclusion = conclude(facts, assessment, isPastGrace);

  // The majority may have been lost long after the leader.
  const clock = conclusion.kind === "no-majority" ? readOutageClock?.("quorum-lost") : outageClock;
  const timed = clock ? withClock(conclusion, clock, cluster) : conclusion;
  return { ...facts, ...timed, ...(outageClock && { outageClock }) };
}

/**
 * Dates an outage by the history, which may know an earlier beginning than the present roles show.
 */
function withClock(
  conclusion: Conclusion,
  { begin, isExact, crashed = "" }: OutageClock,
  { nodes }: Cluster,
): Conclusion {
  const { kind } = conclusion;
  if (kind === "leaderless" || (kind === "no-majority" && conclusion.begin !== undefined)) {
    return { ...conclusion, begin, ...(!isExact && { beganUnseen: true }) };
  }

  // The old leader can't commit, and the one that had replaced it has crashed.
  const node = kind === "writes-fail" ? nodes.get(crashed) : undefined;
  return node?.isInactive ? { ...conclusion, cause: { type: "successor-down", node } } : conclusion;
}

/** Whether something is wrong already: a cluster at risk still works. */
export function isFailing({ trouble, state }: Situation): boolean {
  if (trouble === "problem") return isOutageState(state);
  return trouble !== undefined && trouble !== "quorum-at-risk";
}

/** Whether only a follower confirms the leader. Its list says nothing of the leader's majority. */
export function isHearsay({ view, leaders }: ClusterHealth): boolean {
  return followsLeader(view?.role) && leaders.length === 1;
}

function gatherFacts(
  cluster: Cluster,
  { claimants, majority }: Assessment,
  { at = START, ongoing = [], doubt, partition: found }: Circumstances,
): Facts {
  const health = assessHealth(cluster, ongoing, doubt);
  const { leaders, working } = health;
  const partition = found && { ...found, ...partitionLeaders(found, cluster) };
  const sides = (found ?? partitionAmong(ongoing, cluster))?.sides ?? [];
  const areVotersApart = exceedsLargestSide(working, sides, cluster);

  const state = partition && health.state === "healthy" ? "degraded" : health.state;
  const deposed = state === "degraded" ? claimants.filter((node) => !leaders.includes(node)) : [];

  return {
    ...health,
    ...(areVotersApart && { spare: undefined }),
    ...membersByPart(cluster),
    state,
    cluster,
    at,
    claimants,
    majority,
    ongoing,
    causes: causesOf(state, cluster, ongoing),
    mainProblem: mainProblemOf(state, cluster, ongoing),
    confinedViewer: confinedViewerOf(cluster, majority),
    partition,
    areVotersApart,
    deposed,
    committer: partition?.minorityLeader ? partition.working : deposed[0] && leaders[0],
  };
}

/**
 * Whether more voters work than can be on the largest side, so that some are on other sides. With 5
 * voters, and 2 of them on the smaller side, that is so if 4 or 5 work.
 */
function exceedsLargestSide(
  working: number,
  sides: Partition["sides"],
  { counts }: Cluster,
): boolean {
  const [, ...smaller] = sides.map(({ voters }) => voters).toSorted((a, b) => b - a);
  const apart = smaller.reduce((sum, voters) => sum + voters, 0);
  return apart > 0 && working > counts.voters - apart;
}

const ONLY_PROBLEM: Conclusion = {
  kind: "only-problem",
  level: "unknown",
  trouble: "problem",
  hasProblem: true,
};

function conclude(facts: Facts, assessment: Assessment, isPastGrace: boolean): Conclusion {
  const { cluster, ongoing, leaders, doubt } = facts;
  if (cluster.origin?.status?.headline !== undefined) return concludeForGroups(facts);

  if (cluster.origin?.inconclusive) {
    return ongoing.length > 0 ? ONLY_PROBLEM : { kind: "unknown", level: "unknown" };
  }

  const roles = concludeFromRoles(facts, assessment, isPastGrace);
  if (doubt !== undefined && roles.trouble === undefined) {
    const doubted = { ...roles, level: "unknown", isInDoubt: true } as const;
    return doubt.isOfLeader ? { ...doubted, kind: "leader-unconfirmed", subjects: [] } : doubted;
  }

  // Without problems, the roles decide. If all problems are our own findings, prefer the roles
  // too: an election or a second leader says more. The exception is a claimant that is known to be
  // cut off. It may have been replaced, so it must not be said to lead.
  const doRolesSayMore =
    roles.outlook !== undefined ||
    roles.level === "bad" ||
    (leaders.length === 0 && assessment.leadership !== "one");
  const isLeftToRoles = ongoing.every(({ isObserved }) => isObserved && doRolesSayMore);
  return isLeftToRoles ? roles : concludeFromProblems(facts, roles);
}

/** With many Raft groups the roles show only one, so this follows the source's own verdict. */
function concludeForGroups({ state, cluster }: Facts): Conclusion {
  const kind = "groups";
  if (isOutageState(state)) return { kind, level: "bad", trouble: "problem" };
  if (state === "healthy") return { kind, level: "good" };

  const hasProblem = Boolean(cluster.origin?.status?.trouble);
  return state === "degraded"
    ? { kind, level: "warning", trouble: "problem", hasProblem }
    : { kind, level: "unknown", hasProblem };
}

/** What follows from the members' roles and the count of voters, without the problems. */
function concludeFromRoles(
  facts: Facts,
  { leadership, majority, spare, claimants }: Assessment,
  isPastGrace: boolean,
): Conclusion {
  const { cluster, state, leaders } = facts;
  if (cluster.counts.members === 0) return { kind: "no-members", level: "unknown" };

  if (isHearsay(facts)) {
    return { ...ledBy(leaders), level: state === "healthy" ? "good" : "warning" };
  }

  const cause = fateOfLeader(cluster, claimants, leadership === "none" && majority !== "no");
  if (majority === "no") return concludeNoMajority(facts, cause);

  if (leadership === "none") {
    return {
      kind: "leaderless",
      level: isPastGrace ? "bad" : "warning",
      trouble: "leaderless",
      begin: cluster.leaderlessSince,
      cause,
      outlook: electionOutlook(facts),
      cutOffLeader: claimants.find(isIsolated),
    };
  }

  if (leadership === "several") {
    return {
      kind: "rival-leaders",
      level: "bad",
      trouble: "two-leaders",
      subjects: claimants,
      cause: rivalryOf(claimants),
    };
  }

  const isAtRisk = spare === 0 && cluster.counts.voters > 2;
  const trouble = isAtRisk ? "quorum-at-risk" : undefined;
  if (leadership === "one" && claimants.length > 0) {
    return { ...ledBy(claimants), level: levelWithLeader(facts, isAtRisk), trouble, cause };
  }

  return { ...concludeUnknownLeader(facts), trouble, cause };
}

function concludeNoMajority(
  { cluster, viewer, minority }: Facts,
  cause: Cause | undefined,
): Conclusion {
  const lost = { kind: "no-majority", level: "bad", trouble: "quorum-lost", cause } as const;
  if (viewer === undefined) {
    return { ...lost, outlook: "no-commits", begin: cluster.noMajoritySince };
  }

  // This is one member's view, and the others may have a majority without it.
  return { ...lost, outlook: minority?.mayBeCutOff === false ? "too-few" : "may-be-cut-off" };
}

function levelWithLeader({ majority, partition }: Facts, isAtRisk: boolean): Conclusion["level"] {
  if (majority === "unknown") return "unknown";
  return isAtRisk || partition !== undefined ? "warning" : "good";
}

/** No leader is confirmed, but neither is it proved that there is none. */
function concludeUnknownLeader(facts: Facts): Conclusion {
  const { cluster, claimants } = facts;
  const { counts } = cluster;
  const isLogs = isFromLogs(cluster);

  // Without a `state` there may be members that nobody named.
  const noKnownNodeLeads = counts.listed === 0 && counts.voters > 0 && counts.mayLead === 0;
  const kind = noKnownNodeLeads && !isLogs ? "no-known-leader" : "unknown";

  if (seesOnlyMinority(counts)) {
    return {
      kind: claimants.length > 0 ? "claimed" : kind,
      level: "unknown",
      subjects: claimants,
      outlook: "out-of-reach",
    };
  }

  const outlook = electionOutlook(facts);
  if (counts.lastLeaders > 0) {
    return { kind: outlook === "election" ? "electing" : kind, level: "warning", outlook };
  }

  // In logs, a member that asks for votes in vain may be all that is known of an outage.
  if (isLogs) return { kind, level: "unknown", outlook };
  return { kind, level: "unknown" };
}

function electionOutlook({ candidates }: Facts): "election" | undefined {
  return candidates.length > 0 ? "election" : undefined;
}

function ledBy(subjects: readonly ClusterNode[]): Omit<Conclusion, "level"> {
  const [leader] = subjects;
  return { kind: "led", subjects, begin: leader?.isFirstSight ? undefined : leader?.changedAt };
}

/** What follows when problems are ongoing. `roles` is what the roles alone would say. */
function concludeFromProblems(facts: Facts, roles: Conclusion): Conclusion {
  const { cluster, state, leaders, ongoing, causes, spare = 0 } = facts;
  const outage = { level: "bad", trouble: "problem", subjects: leaders } as const;
  if (state === "no-writes") return { ...outage, kind: "writes-fail" };
  if (state === "split") return { ...outage, kind: "rival-leaders" };

  if (state !== "no-leader") {
    return leaders[0] ? { ...ONLY_PROBLEM, ...ledBy(leaders), level: "warning" } : ONLY_PROBLEM;
  }

  // Unless a problem reports that nobody leads, this may still be an ordinary election.
  const reported = ongoing.find(({ effect }) => effect === state);
  const isElecting = reported === undefined && spare >= 0 && roles.level === "warning";

  return {
    ...outage,
    kind: "leaderless",
    level: isElecting ? "warning" : "bad",
    begin: cluster.leaderlessSince ?? (reported ? instant(reported.from) : cluster.noMajoritySince),
    beganUnseen: reported?.beganUnseen,
    // A leader that went down says more than mere risks, such as a slow disk.
    cause: causes.every(({ effect }) => effect === "risk") ? roles.cause : undefined,
  };
}
