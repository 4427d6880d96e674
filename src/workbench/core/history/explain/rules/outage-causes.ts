/** Which earlier incident explains an outage of any kind, or the risk of one? */
import { stopsWrites } from "../../../stream/analysis/index.ts";
import { EXACT_MS } from "#viewer/core/protocol/index.ts";
import type { Incident, ProblemIncident } from "../../detect/incidents/index.ts";
import {
  TOGETHER_MS,
  beginTogether,
  isAbout,
  isOutageIncident,
  isReported,
  isPartition,
  isFaultInForceAt,
  meet,
} from "../subjects.ts";

/** The source reports a problem that has this very effect. */
export function reportedBySource(earlier: Incident, incident: Incident): boolean {
  if (!isReportedDuring(earlier, incident)) return false;
  if (incident.type === "quorum-lost") return stopsWrites(earlier.problem);
  return earlier.problem.effect === (incident.type === "two-leaders" ? "split" : "no-leader");
}

/** One of the missing voters has a fault that lasts. */
export function voterAway(earlier: Incident, incident: Incident): boolean {
  return isFaultInForceAt(earlier, incident.begin) && isAboutLostVoter(earlier, incident);
}

/** The source reports why one of the missing voters can't vote. */
export function voterReported(earlier: Incident, incident: Incident): boolean {
  return (
    isReportedDuring(earlier, incident) &&
    earlier.problem.effect === "no-vote" &&
    isAboutLostVoter(earlier, incident)
  );
}

/** A member is back while others are still down, or several go down in a row. */
export function riskGoesOn(earlier: Incident, incident: Incident): boolean {
  return (
    earlier.type === "quorum-at-risk" &&
    incident.type === "quorum-at-risk" &&
    earlier.end === incident.begin &&
    (incident.spare > earlier.spare || beginTogether(earlier, incident, TOGETHER_MS))
  );
}

/** An outage runs into this one. The wait for a cluster's first leader explains nothing. */
export function outageGoesOn(earlier: Incident, incident: Incident): boolean {
  const isStart =
    earlier.type === "leaderless" &&
    earlier.lost === undefined &&
    incident.begin > (earlier.end ?? Infinity);
  return isOutageIncident(earlier) && !isStart && meet(earlier, incident, TOGETHER_MS);
}

/** A member without a leader misses the others anew each time that it asks for their votes. */
export function sameLonelyView(earlier: Incident, incident: Incident): boolean {
  return earlier.type === "leaderless" && earlier.isOwnView === true && meet(earlier, incident);
}

/** A leader's lack of a majority that only comes to light at a crash is not the crash's doing. */
export function olderCut(earlier: Incident, incident: Incident): boolean {
  return (
    incident.type === "problem" &&
    incident.beganUnseen === true &&
    isPartition(earlier) &&
    isFaultInForceAt(earlier, incident.begin)
  );
}

/** The lack of a majority goes to the newest fault that lasted then, whomever it hit. */
export function ongoingFault(earlier: Incident, incident: Incident): boolean {
  return isFaultInForceAt(earlier, incident.begin);
}

/** Voters were lost in the same moment. */
export function votersJustLost(earlier: Incident, incident: Incident): boolean {
  return earlier.type === "quorum-at-risk" && beginTogether(earlier, incident, TOGETHER_MS);
}

function isReportedDuring(earlier: Incident, incident: Incident): earlier is ProblemIncident {
  return isReported(earlier) && meet(earlier, incident, EXACT_MS);
}

function isAboutLostVoter(earlier: Incident, incident: Incident): boolean {
  return (
    incident.type === "quorum-at-risk" && incident.lost.some(({ uuid }) => isAbout(earlier, uuid))
  );
}
