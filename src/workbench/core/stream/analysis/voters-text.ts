/** Says how many voters and learners are up, and how many more voters may fail. */
import { countOf } from "#viewer/core/base/index.ts";
import {
  type Cluster,
  isCutOff,
  isLearner,
  majorityOf,
  nameOf,
} from "#viewer/core/cluster/index.ts";
import type { ClusterHealth } from "./cluster-health.ts";
import { type Situation, isHearsay } from "./situation.ts";

/** Says whose view this is, if it is one daemon's, and counts the voters that it confirms. */
export function votersText(situation: Situation): readonly string[] {
  const { view } = situation;
  const count = isHearsay(situation) ? "" : describeConfirmedVoters(situation);
  return [view ? `seen from ${nameOf(view)}` : "", count].filter(Boolean);
}

/** Counts the voters, but never calls more of them up than the source has heard first-hand. */
function describeConfirmedVoters(situation: Situation): string {
  const { cluster, confirmed, working, lost, majority, viewer, areVotersApart } = situation;
  const { counts } = cluster;
  if (areVotersApart) return "not all voters connected";

  if (majority !== "no") {
    if (confirmed === undefined) return "";
    if (confirmed < working) {
      return confirmed > 1
        ? `${confirmed} of ${counts.voters} voters heard`
        : "no other voter heard";
    }
  }

  return lost > counts.down
    ? workingText(situation, cluster)
    : reportedText(cluster, viewer !== undefined);
}

/** Counts the voters, as in “5 of 5 voters up”. `isView` says that only one node reports. */
function reportedText({ counts, nodes }: Cluster, isView: boolean): string {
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

  // Say “in reach” instead of “up” for a single node without a majority: those it can't reach may
  // be up.
  const isInReach = isView && 2 * up <= voters;
  if (!isInReach && cutOff > 0) {
    const majority = majorityOf(counts);
    return up === 0 ? `No group has ${majority} voters` : `${up} of ${voters} voters connected`;
  }

  const where = isInReach ? "in reach" : "up";
  return `${up} of ${countOf(voters, "voter")} ${where}`;
}

/** Counts the voters for the case that some are running but don't work, such as “2 of 3 voters”. */
function workingText({ working, lost }: ClusterHealth, { counts }: Cluster): string {
  if (counts.listed === 0) return "";
  const known = working + lost < counts.voters ? " known to work" : "";
  return `${working} of ${countOf(counts.voters, "voter")}${known}`;
}

/** Counts the voters that are running but are cut off. */
function countCutOff(nodes: Cluster["nodes"]): number {
  return [...nodes.values()].filter((node) => isCutOff(node) && !isLearner(node)).length;
}

/** Counts the learners, as in “44 of 45 learners up”. Empty unless one is down. */
export function learnersText({ counts }: Cluster): string {
  const learners = counts.members - counts.voters;
  const up = counts.membersUp - counts.up;
  const isOneDown = counts.membersDown > counts.down;
  return isOneDown ? `${up} of ${countOf(learners, "learner")} up` : "";
}

/** Says how many voters may fail. Empty if that is unknown, or there is no majority. */
export function toleranceText({ spare, lost }: ClusterHealth): string {
  if (spare === undefined || spare < 0) return "";
  const more = lost > 0 ? " more" : "";
  return `tolerates ${spare === 0 ? "no" : spare}${more} failure${spare === 1 ? "" : "s"}`;
}
