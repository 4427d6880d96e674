/**
 * Describes the cluster's health in words: who leads or what is wrong, how many voters are up, and
 * how many more may fail. Raftglass works this out from the reports, and calls unknown whatever was
 * not reported.
 */
import { type Duration, type Instant, displayText, duration, since } from "../../base/index.ts";
import {
  type Assessment,
  type Cluster,
  type ClusterNode,
  assess,
  nameOf,
  seesOnlyMinority,
  majorityOf,
} from "../cluster/index.ts";
import type { ReportedProblem, ReportedHealth } from "../protocol/index.ts";
import { formatDuration } from "./format-duration.ts";
import { noLeaderTextOf } from "./no-leader-text.ts";
import {
  type WorstTrouble,
  absenceClause,
  briefsOf,
  candidatesText,
  causesOf,
  causeOf,
  leadersText,
  minorityOf,
  outlookOf,
  viewerOf,
} from "./reasons.ts";
import { isFromLogs } from "./freshness.ts";
import {
  type ClusterState,
  type MissingEvidence,
  type Standing,
  isOutageState,
  standingOf,
} from "./standing.ts";
import { learnersText, seenFromText, toleranceText, votersText } from "./voters-text.ts";

export interface Health {
  readonly state: ClusterState;
  /**
   * How serious the state is. `unknown`: too little was reported. `bad`: no leader, two leaders, no
   * majority, or failing writes.
   */
  readonly level: "unknown" | "good" | "warning" | "bad";
  readonly trouble?: WorstTrouble;
  /** The main statement: “node-3 leads”, “No leader for 4.2 s”, “No majority for 12 s”. */
  readonly headline: string;
  /**
   * The headline in the past tense, for when the state is out of date: “node-3 led”. Empty if
   * unknown.
   */
  readonly lastKnown: string;
  /** When the leader took over. Absent if that was not seen. */
  readonly ledSince?: Instant;
  /**
   * The name of the one node whose view this is, if other nodes may see the cluster differently.
   */
  readonly viewer?: string;
  /** All this is one daemon's own view, which `voters` names. */
  readonly isOwnView?: true;
  /**
   * Why the cluster is in trouble: “node-4 went down”. Empty if its present state doesn't show why.
   */
  readonly cause: string;
  /** A problem that is not known to stop writes: “c can't join”. Empty if there is none. */
  readonly problem: string;
  /** “Health not confirmed: no reply from c has been seen yet”, while evidence is missing. */
  readonly doubt?: string | undefined;
  /**
   * What is happening or what follows: “node-2 is asking for votes”, “Nothing can be committed”.
   * May be empty.
   */
  readonly outlook: string;
  /**
   * The count of voters: “5 of 5 voters up”, “3 of 5 voters connected”, or “2 of 5 reachable, 3 not
   * known”. Empty if no voter is known.
   */
  readonly voters: string;
  /**
   * How many voters may fail: “tolerates 2 failures”. Empty if that is unknown, or there is no
   * majority.
   */
  readonly tolerance: string;
  /**
   * `voters`, `tolerance` and any learners that are down, in one line: “5 of 5 voters up ·
   * tolerates 2 failures”.
   */
  readonly quorum: string;
}

/**
 * Describes the cluster's health at `now`. `lasting` are the problems at that time, and `doubt`
 * says why health is not confirmed, if it isn't.
 *
 * For `grace` after the leader is lost, the level is at worst `warning`, because elections take
 * time. `write` formats how long a state has lasted; if it returns an empty text, no duration is
 * shown.
 */
export function healthOf(
  cluster: Cluster,
  now: Instant,
  grace: Duration = duration(0),
  write: (span: Duration) => string = formatDuration,
  lasting: readonly ReportedProblem[] = [],
  doubt?: MissingEvidence,
): Health {
  const status = cluster.origin?.status;
  if (status?.headline !== undefined) return healthOfGroups(status);
  const standing = standingOf(cluster, lasting, doubt);
  const isLate = since(cluster.leaderlessSince ?? now, now) >= grace;
  const spanSince = (begin: Instant | undefined): string => {
    const span = begin === undefined || begin >= now ? "" : write(since(begin, now));
    return span === "" ? "" : ` for ${span}`;
  };
  const observed = observedHealth(cluster, standing, isLate, spanSince);
  const causes = causesOf(standing.state, cluster, lasting);
  const briefs = briefsOf(causes, cluster);
  if (cluster.origin?.inconclusive) {
    if (lasting.length === 0) return { ...NOTHING_KNOWN, ...LEADER_NOT_KNOWN };
    // Say “last reported”, because filtered logs may lack the line that ended the problem.
    const problem = `Last reported: ${briefs}`;
    const rest = "leader not known";
    const words = { headline: problem, problem, lastKnown: "", voters: rest, quorum: rest };
    return { ...NOTHING_KNOWN, ...words, trouble: "problem" };
  }
  if (standing.doubt !== undefined && observed.trouble === undefined) {
    const reason = `Health not confirmed: ${displayText(standing.doubt.clause, 400)}`;
    const { ledSince: _, ...undated } = observed;
    const leadership = standing.doubt.isOfLeader
      ? { ...undated, ...LEADER_NOT_CONFIRMED }
      : observed;
    const quorum = joined(observed.voters, "health not confirmed");
    return { ...leadership, level: "unknown", tolerance: "", quorum, doubt: reason };
  }
  // If all problems are our own findings, prefer what the roles show: an election or a second
  // leader says more. The exception is a claimant that is known to be cut off. It may have been
  // replaced, so it must not be said to lead.
  const isClaimInDoubt = standing.leaders.length === 0 && assess(cluster).leadership === "one";
  const isToldByRoles =
    observed.outlook !== "" ||
    observed.level === "bad" ||
    (standing.leaders.length === 0 && !isClaimInDoubt);
  if (lasting.every(({ isObserved }) => isObserved && isToldByRoles)) return observed;
  const { state, leaders } = standing;
  const base = { ...NOTHING_KNOWN, state, trouble: "problem" } as const;
  if (isOutageState(state)) {
    const voters = standing.view ? observed.voters : "";
    const outage = { ...base, voters, level: "bad", cause: briefs, quorum: briefs } as const;
    const reported = lasting.find(({ effect }) => effect === state);
    const names = leaders.map(nameOf);
    if (state === "no-writes") {
      const lastKnown = `${names[0]} led, but writes failed`;
      return { ...outage, headline: `${names[0]} leads, but writes fail`, lastKnown };
    }
    if (state === "split") {
      const title = names.length > 1 ? leadersText(names) : displayText(reported?.title ?? "");
      return { ...outage, ...bothOf(title) };
    }
    const begin = cluster.leaderlessSince ?? reported?.from ?? cluster.noMajoritySince;
    const mayElect = reported === undefined && (standing.spare ?? 0) >= 0;
    const isElecting = mayElect && observed.level === "warning";
    const span = spanSince(begin as Instant | undefined);
    const orLonger = span && reported?.beganUnseen ? " or longer" : "";
    const headline = bothOf(`${noLeaderTextOf(cluster)}${span}${orLonger}`);
    // If the problems are mere risks, such as a slow disk, prefer a cause like “the leader went
    // down”.
    const cause = (causes.every(({ effect }) => effect === "risk") && observed.cause) || briefs;
    return { ...outage, ...headline, cause, ...(isElecting && { level: "warning" }) };
  }
  const [leader] = leaders;
  const { voters, tolerance } = observed;
  const told = { ...base, problem: briefs, voters, quorum: joined(briefs, observed.quorum) };
  if (leader !== undefined) return { ...told, ...leadsText(leader), level: "warning", tolerance };
  // If the logs don't name all members, a count of voters would mislead, so ask for more logs.
  const lack = isFromLogs(cluster) && cluster.counts.listed === 0 ? "add more logs" : voters;
  // The headline states the known problem, and “leader not known” comes after it.
  const rest = joined("leader not known", lack);
  return { ...told, headline: briefs, lastKnown: "", voters: rest, quorum: rest };
}

function healthOfGroups({ state, headline = "", trouble = "" }: ReportedHealth): Health {
  const told = { ...NOTHING_KNOWN, state, ...bothOf(headline), quorum: trouble };
  if (isOutageState(state)) return { ...told, level: "bad", trouble: "problem", cause: trouble };
  if (state === "degraded")
    return { ...told, level: "warning", trouble: "problem", problem: trouble };
  return state === "healthy"
    ? { ...told, level: "good" }
    : { ...told, quorum: "", problem: trouble };
}

/**
 * Describes the health that follows from the nodes' roles and the count of working voters, without
 * naming problems.
 */
function observedHealth(
  cluster: Cluster,
  standing: Standing,
  isLate: boolean,
  spanSince: (begin: Instant | undefined) => string,
): Health {
  if (cluster.counts.members === 0) return NOTHING_KNOWN;
  const {
    view,
    leaders: [followed, rival],
  } = standing;
  if (view?.role === "follower" && followed !== undefined && rival === undefined) {
    // A follower's list says nothing of the leader's majority.
    const { state } = standing;
    const whose = seenFromText(view);
    const level = state === "healthy" ? "good" : "warning";
    return { ...NOTHING_KNOWN, ...leadsText(followed), state, level, voters: whose, quorum: whose };
  }
  const assessment = assess(cluster);
  const trouble = troubleOf(assessment, cluster);
  const viewer = viewerOf(cluster);
  const { claimants, leadership } = assessment;
  const voters = votersText(standing, cluster, viewer !== undefined);
  const tolerance = toleranceText(standing);
  const about = {
    state: standing.state,
    level: levelOf(assessment, cluster, isLate),
    problem: "",
    ...(standing.view && { isOwnView: true as const }),
    ...(trouble !== undefined && { trouble }),
    cause: causeOf(trouble, cluster, claimants),
    outlook: outlookOf(trouble, cluster, viewer !== undefined),
    voters,
    tolerance,
    quorum: joined(voters, tolerance, learnersText(cluster)),
  };
  if (trouble === "quorum-lost" && viewer !== undefined) {
    return { ...about, ...minorityText(cluster, nameOf(viewer)) };
  }
  if (trouble === "quorum-lost") {
    return { ...about, ...bothOf(`No majority${spanSince(cluster.noMajoritySince)}`) };
  }
  if (trouble === "two-leaders") return { ...about, ...bothOf(leadersText(claimants.map(nameOf))) };
  if (trouble === "leaderless") {
    const headline = `${noLeaderTextOf(cluster)}${spanSince(cluster.leaderlessSince)}`;
    return { ...about, ...bothOf(headline), ...(viewer && { viewer: nameOf(viewer) }) };
  }
  const [leader] = claimants;
  if (leadership !== "one" || leader === undefined) {
    // In logs, a member that asks for votes in vain may be all that is known of an outage.
    const outlook = isFromLogs(cluster) ? candidatesText(cluster) : about.outlook;
    return { ...about, outlook, ...unknownLeaderText(cluster), ...absenceText(cluster, leader) };
  }
  return { ...about, ...leadsText(leader) };
}

/** The texts for when `viewer`, the only node that reports to us, reaches no majority. */
function minorityText(
  cluster: Cluster,
  viewer: string,
): Pick<Health, "headline" | "lastKnown" | "viewer"> & { readonly outlook?: string } {
  const minority = minorityOf(cluster);
  if (minority === undefined || minority.mayBeCutOff)
    return {
      headline: `${viewer} reaches no majority`,
      lastKnown: `${viewer} reached no majority`,
    };
  return {
    headline: `No majority: ${absenceClause(minority.inactive.map(nameOf), "inactive")}`,
    lastKnown: "no majority",
    outlook: `A majority takes ${majorityOf(cluster.counts)}`,
    viewer,
  };
}

/** The texts for when it is unknown who leads because members are absent. */
function absenceText(cluster: Cluster, claimant: ClusterNode | undefined): Partial<Health> {
  if (seesOnlyMinority(cluster.counts)) {
    const outlook = "No majority in reach";
    if (claimant === undefined) return { outlook };
    const name = nameOf(claimant);
    return { outlook, headline: `${name} claims to lead`, lastKnown: `${name} claimed to lead` };
  }
  if (cluster.counts.lastLeaders === 0) return {};
  const outlook = candidatesText(cluster);
  return { level: "warning", outlook, ...(outlook !== "" && bothOf("Election under way")) };
}

function joined(...parts: readonly string[]): string {
  return parts.filter((text) => text !== "").join(" · ");
}

function leadsText(leader: ClusterNode): Pick<Health, "headline" | "lastKnown" | "ledSince"> {
  const ledSince = leader.isFirstSight === true ? undefined : leader.changedAt;
  const name = nameOf(leader);
  return {
    headline: `${name} leads`,
    lastKnown: `${name} led`,
    ...(ledSince !== undefined && { ledSince }),
  };
}

/**
 * Returns a headline, such as “No majority”, with the form that follows “Last known:” once the
 * state is out of date. That form only has its first letter in lower case. So the headline must not
 * begin with a node's name, nor have a verb, which would need the past tense.
 */
function bothOf(headline: string): Pick<Health, "headline" | "lastKnown"> {
  return { headline, lastKnown: `${headline.charAt(0).toLowerCase()}${headline.slice(1)}` };
}

const LEADER_NOT_CONFIRMED = { headline: "Leader not confirmed", lastKnown: "" } as const;
const LEADER_NOT_KNOWN = { headline: "Leader not known", lastKnown: "" } as const;

const NOTHING_KNOWN: Health = {
  state: "unknown",
  level: "unknown",
  headline: "No node known yet",
  lastKnown: "no node",
  cause: "",
  problem: "",
  outlook: "",
  voters: "",
  tolerance: "",
  quorum: "",
};

function troubleOf(
  { leadership, majority, spare }: Assessment,
  { counts }: Cluster,
): WorstTrouble | undefined {
  if (majority === "no") return "quorum-lost";
  if (leadership === "none") return "leaderless";
  if (leadership === "several") return "two-leaders";
  return spare === 0 && counts.voters > 2 ? "quorum-at-risk" : undefined;
}

function levelOf(
  { leadership, majority, spare }: Assessment,
  { counts }: Cluster,
  isLate: boolean,
): Health["level"] {
  if (leadership === "several" || majority === "no") return "bad";
  if (leadership === "none") return isLate ? "bad" : "warning";
  if (leadership === "unknown" || majority === "unknown") return "unknown";
  return spare === 0 && counts.voters > 2 ? "warning" : "good";
}

function unknownLeaderText(cluster: Cluster): Pick<Health, "headline" | "lastKnown"> {
  const { counts } = cluster;
  // Without a `state` there may be members that nobody named.
  const isOfKnown = counts.listed === 0 && counts.voters > 0 && counts.mayLead === 0;
  return isOfKnown && !isFromLogs(cluster)
    ? bothOf(`None of ${counts.voters} known nodes leads`)
    : LEADER_NOT_KNOWN;
}
