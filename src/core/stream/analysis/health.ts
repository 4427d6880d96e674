/**
 * Describes the cluster's health: who leads or what is wrong, how many voters are up, how many more
 * may fail. Computed by us: *observed*. What was not reported is called unknown.
 */
import { type Duration, type Instant, countOf, duration, since } from "../../base/index.ts";
import {
  type Assessment,
  type Cluster,
  type ClusterNode,
  assess,
  isCutOff,
  isLearner,
  isSingleExporter,
  majorityOf,
  nameOf,
} from "../cluster/index.ts";
import { formatDuration } from "./format-duration.ts";
import { type Trouble, candidatesText, causeOf, leadersText, outlookOf } from "./reasons.ts";
import { isFromLogs } from "./freshness.ts";

export interface Health {
  /** `unknown`: too little was reported; `bad`: no leader, two, or no majority. */
  readonly level: "unknown" | "good" | "warning" | "bad";
  readonly trouble?: Trouble;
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
  /** “node-2 is asking for votes”, “Nothing can be committed”; may be empty. */
  readonly outlook: string;
  /**
   * “5 of 5 voters up”, “3 of 5 voters connected”, or “2 of 5 reachable, 3 not known”; empty if no
   * voter is known.
   */
  readonly voters: string;
  /** “tolerates 2 failures”; empty where that is not known, or there is no majority. */
  readonly tolerance: string;
  /** Both, and learners that are down: “5 of 5 voters up · tolerates 2 failures”. */
  readonly quorum: string;
}

/**
 * For `grace` after losing its leader a cluster is at worst `warning`: elections take time.
 * `write` writes how long something has lasted; nothing, if it returns an empty text.
 */
export function healthOf(
  cluster: Cluster,
  now: Instant,
  grace: Duration = duration(0),
  write: (span: Duration) => string = formatDuration,
): Health {
  if (cluster.counts.members === 0) return NOTHING_KNOWN;
  const assessment = assess(cluster);
  const trouble = troubleOf(assessment, cluster);
  const viewer = viewerOf(cluster);
  const spanSince = (begin: Instant | undefined): string => {
    const span = begin === undefined || begin >= now ? "" : write(since(begin, now));
    return span === "" ? "" : ` for ${span}`;
  };
  const { claimants, leadership } = assessment;
  const voters = votersText(cluster, viewer !== undefined);
  const tolerance = toleranceText(assessment, cluster);
  const about = {
    level: levelOf(assessment, cluster, since(cluster.leaderlessSince ?? now, now) >= grace),
    ...(trouble !== undefined && { trouble }),
    cause: causeOf(trouble, cluster, claimants),
    outlook: outlookOf(trouble, cluster, viewer !== undefined),
    voters,
    tolerance,
    quorum: [voters, tolerance, learnersText(cluster)].filter((text) => text !== "").join(" · "),
  };
  if (trouble === "quorum-lost" && viewer !== undefined) {
    const name = nameOf(viewer);
    const lastKnown = `${name} reached no majority`;
    return { ...about, headline: `${name} reaches no majority`, lastKnown };
  }
  if (trouble === "quorum-lost") {
    return { ...about, ...bothOf(`No majority${spanSince(cluster.noMajoritySince)}`) };
  }
  if (trouble === "two-leaders") return { ...about, ...bothOf(leadersText(claimants.map(nameOf))) };
  if (trouble === "leaderless") {
    const headline = `No leader${spanSince(cluster.leaderlessSince)}`;
    return { ...about, ...bothOf(headline), ...(viewer && { viewer: nameOf(viewer) }) };
  }
  const [leader] = claimants;
  if (leadership !== "one" || leader === undefined) {
    // In logs, a member that asks for votes in vain may be all that is known of an outage.
    const outlook = isFromLogs(cluster) ? candidatesText(cluster) : about.outlook;
    return { ...about, outlook, ...unknownLeaderText(cluster) };
  }
  const { changedAt: ledSince } = leader;
  const name = nameOf(leader);
  return {
    ...about,
    headline: `${name} leads`,
    lastKnown: `${name} led`,
    ...(ledSince !== undefined && { ledSince }),
  };
}

/** For texts that begin with a word of ours, and have no verb. */
function bothOf(headline: string): Pick<Health, "headline" | "lastKnown"> {
  return { headline, lastKnown: `${headline.charAt(0).toLowerCase()}${headline.slice(1)}` };
}

const NOTHING_KNOWN: Health = {
  level: "unknown",
  headline: "No node known yet",
  lastKnown: "no node",
  cause: "",
  outlook: "",
  voters: "",
  tolerance: "",
  quorum: "",
};

function troubleOf(
  { leadership, majority, spare }: Assessment,
  { counts }: Cluster,
): Trouble | undefined {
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

function unknownLeaderText({ counts }: Cluster): Pick<Health, "headline" | "lastKnown"> {
  // Without a `state` there may be members that nobody named.
  const isOfKnown = counts.listed === 0 && counts.voters > 0 && counts.mayLead === 0;
  return isOfKnown
    ? bothOf(`None of ${counts.voters} known nodes leads`)
    : { headline: "Leader not known", lastKnown: "" };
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

/** The voters that run, but reach no majority. */
function countCutOff(nodes: Cluster["nodes"]): number {
  return [...nodes.values()].filter((node) => isCutOff(node) && !isLearner(node)).length;
}

/** “44 of 45 learners up”; empty unless one is down. */
function learnersText({ counts }: Cluster): string {
  const [learners, up] = [counts.members - counts.voters, counts.membersUp - counts.up];
  const isOneDown = counts.membersDown > counts.down;
  return isOneDown ? `${up} of ${countOf(learners, "learner")} up` : "";
}

function toleranceText({ spare }: Assessment, { counts }: Cluster): string {
  if (spare === undefined || spare < 0) return "";
  const more = counts.down > 0 ? " more" : "";
  return `tolerates ${spare === 0 ? "no" : spare}${more} failure${spare === 1 ? "" : "s"}`;
}

/** The node whose view this is; undefined if it is not that of a single one. */
function viewerOf({ nodes, counts }: Cluster): ClusterNode | undefined {
  return counts.exporters === 1 ? [...nodes.values()].find(isSingleExporter) : undefined;
}
