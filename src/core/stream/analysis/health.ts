/**
 * Describes the cluster's health: who leads or what is wrong, how many voters are up, how many more
 * may fail. Computed by us: *observed*. What was not reported is called unknown.
 */
import {
  type Duration,
  type Instant,
  displayText,
  duration,
  since,
  countOf,
} from "../../base/index.ts";
import {
  type Assessment,
  type Cluster,
  type ClusterNode,
  assess,
  nameOf,
  seesOnlyMinority,
  isCutOff,
  isLearner,
  majorityOf,
} from "../cluster/index.ts";
import type { ReportedProblem, ReportedHealth } from "../protocol/index.ts";
import { formatDuration } from "./format-duration.ts";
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

export interface Health {
  readonly state: ClusterState;
  /** `unknown`: too little was reported; `bad`: no leader, two, or no majority. */
  readonly level: "unknown" | "good" | "warning" | "bad";
  readonly trouble?: WorstTrouble;
  /** “node-3 leads”, “No leader for 4.2 s”, “No majority for 12 s”. */
  readonly headline: string;
  /** The same of a state that nothing confirms any more: “node-3 led”; empty if not known. */
  readonly lastKnown: string;
  /** Since when that node leads; absent if nobody saw it begin. */
  readonly ledSince?: Instant;
  /** The node whose view this is, if others may see it differently. */
  readonly viewer?: string;
  /** “node-4 went down”; empty if the cluster's present state does not tell. */
  readonly cause: string;
  /** “c can't join”: what the source reports while writes are not known to fail. */
  readonly problem: string;
  /** “Health not confirmed: no reply from c has been seen yet”, while evidence is missing. */
  readonly doubt?: string | undefined;
  /** “node-2 is asking for votes”, “Nothing can be committed”; may be empty. */
  readonly outlook: string;
  /**
   * “5 of 5 voters up”, “3 of 5 voters connected”, or “2 of 5 reachable, 3 not known”; empty if no
   * voter is known.
   */
  readonly voters: string;
  /** “tolerates 2 failures”; empty where that is not known, or there is no majority. */
  readonly tolerance: string;
  /** All of these, and learners that are down: “5 of 5 voters up · tolerates 2 failures”. */
  readonly quorum: string;
}

/**
 * For `grace` after losing its leader a cluster is at worst `warning`: elections take time.
 * `write` writes how long something has lasted; nothing, if it returns an empty text.
 * `lasting`: the problems at `now`. `doubt`: why its health is not confirmed then.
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
    // Filtered lines may lack the end of the problem.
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
  // An election or a second leader is news, and says more than what we found beside it.
  // But a claimant that is known to be cut off may have been replaced, and is not said to lead.
  const isClaimInDoubt = standing.leaders.length === 0 && assess(cluster).leadership === "one";
  const isToldByRoles =
    observed.outlook !== "" ||
    observed.level === "bad" ||
    (standing.leaders.length === 0 && !isClaimInDoubt);
  if (lasting.every(({ isObserved }) => isObserved && isToldByRoles)) return observed;
  const { state, leaders } = standing;
  const base = { ...NOTHING_KNOWN, state, trouble: "problem" } as const;
  if (isOutageState(state)) {
    const outage = { ...base, level: "bad", cause: briefs, quorum: briefs } as const;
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
    const headline = bothOf(`${noLeaderText(cluster)}${span}${orLonger}`);
    // A slow disk somewhere says less than that the leader went down.
    const cause = (causes.every(({ effect }) => effect === "risk") && observed.cause) || briefs;
    return { ...outage, ...headline, cause, ...(isElecting && { level: "warning" }) };
  }
  const [leader] = leaders;
  const { voters, tolerance } = observed;
  const told = { ...base, problem: briefs, voters, quorum: joined(briefs, observed.quorum) };
  if (leader !== undefined) return { ...told, ...leadsText(leader), level: "warning", tolerance };
  // Logs that don't name all members are too few to count by.
  const lack = isFromLogs(cluster) && cluster.counts.listed === 0 ? "add more logs" : voters;
  // What is known comes before what is not.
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

/** What the roles of the nodes say by themselves, with the voters that work. */
function observedHealth(
  cluster: Cluster,
  standing: Standing,
  isLate: boolean,
  spanSince: (begin: Instant | undefined) => string,
): Health {
  if (cluster.counts.members === 0) return NOTHING_KNOWN;
  const assessment = assess(cluster);
  const trouble = troubleOf(assessment, cluster);
  const viewer = viewerOf(cluster);
  const { claimants, leadership } = assessment;
  const hasIdle = standing.lost > cluster.counts.down;
  const voters = hasIdle
    ? workingText(standing, cluster)
    : votersText(cluster, viewer !== undefined);
  const tolerance = toleranceText(standing);
  const about = {
    state: standing.state,
    level: levelOf(assessment, cluster, isLate),
    problem: "",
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
    const headline = `${noLeaderText(cluster)}${spanSince(cluster.leaderlessSince)}`;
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

/** A leader that is cut off is still drawn as one, which “No leader” would contradict. */
function noLeaderText(cluster: Cluster): string {
  return assess(cluster).claimants.some(isCutOff) ? "No working leader" : "No leader";
}

/** The single node that reports to us, `viewer`, has no majority. */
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

/** What can be said while absent members leave it open who leads. */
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

/** For texts that begin with a word of ours, and have no verb. */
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

function votersText({ counts, nodes }: Cluster, isView: boolean): string {
  const { voters, up, down, listed } = counts;
  if (voters === 0) return "";
  const unknown = voters - up - down;
  const cutOff = down === 0 ? 0 : countCutOff(nodes);
  if (listed === 0 || unknown > 0) {
    const word = cutOff > 0 ? "connected" : "reachable";
    const parts = [`${up} of ${voters} ${listed === 0 ? "known nodes " : ""}${word}`];
    if (down > cutOff) parts.push(`${down - cutOff} down`);
    if (cutOff > 0) parts.push(`${cutOff} cut off`);
    if (unknown > 0) parts.push(`${unknown} not known`);
    return parts.join(", ");
  }
  // What a single node can't reach may be up.
  const isInReach = isView && 2 * up <= voters;
  if (!isInReach && cutOff > 0) {
    const majority = majorityOf(counts);
    return up === 0 ? `No group has ${majority} voters` : `${up} of ${voters} voters connected`;
  }
  const where = isInReach ? "in reach" : "up";
  return `${up} of ${countOf(voters, "voter")} ${where}`;
}

/** Some voters run, but do not count. */
function workingText({ working, lost }: Standing, { counts }: Cluster): string {
  if (counts.listed === 0) return "";
  const known = working + lost < counts.voters ? " known to work" : "";
  return `${working} of ${countOf(counts.voters, "voter")}${known}`;
}

/** The voters that run, but reach no majority. */
function countCutOff(nodes: Cluster["nodes"]): number {
  return [...nodes.values()].filter((node) => isCutOff(node) && !isLearner(node)).length;
}

/** “44 of 45 learners up”; empty unless one is down. */
function learnersText({ counts }: Cluster): string {
  const learners = counts.members - counts.voters;
  const up = counts.membersUp - counts.up;
  const isOneDown = counts.membersDown > counts.down;
  return isOneDown ? `${up} of ${countOf(learners, "learner")} up` : "";
}

function toleranceText({ spare, lost }: Standing): string {
  if (spare === undefined || spare < 0) return "";
  const more = lost > 0 ? " more" : "";
  return `tolerates ${spare === 0 ? "no" : spare}${more} failure${spare === 1 ? "" : "s"}`;
}
