/** Which earlier incident explains what happened to a member or a link? */
import { STAGGER_MS, REACTION_MS } from "#viewer/core/protocol/index.ts";
import { separatesMore } from "../../../problems/index.ts";
import { type Incident, isProblem } from "../../detect/incidents/index.ts";
import {
  TOGETHER_MS,
  beginTogether,
  isAbout,
  isCrash,
  isFault,
  isPartition,
  meet,
  subjectOf,
} from "../subjects.ts";

/** A partition that only heals in part, or is found again, is no new cut. */
export function sameCut(earlier: Incident, incident: Incident): boolean {
  return (
    isPartition(earlier) &&
    isPartition(incident) &&
    (earlier.cutOff === true || earlier.end === incident.begin) &&
    !separatesMore(incident.problem.sides, earlier.problem.sides)
  );
}

/** A new member may be missing until it has started, and one that is removed stops. */
export function joinedOrLeft(earlier: Incident, incident: Incident): boolean {
  return (
    earlier.type === "member-event" &&
    isAbout(earlier, subjectOf(incident)) &&
    beginTogether(earlier, incident, earlier.event === "added" ? TOGETHER_MS : STAGGER_MS)
  );
}

/**
 * Being down and being cut off are separate facts, so a crash that we saw happen is a new cause.
 * One that we only found may be why the member was missed.
 */
export function missedBeforeFoundStopped(earlier: Incident, incident: Incident): boolean {
  return incident.beganUnseen === true && !isPartition(earlier) && stillAway(earlier, incident);
}

/** Members that crash together, or freeze together, were hit by one blow. */
export function stoppedTogether(earlier: Incident, incident: Incident): boolean {
  return (
    earlier.type === "absence" &&
    isCrash(earlier) === isCrash(incident) &&
    earlier.how !== "cut off" &&
    beginTogether(earlier, incident, TOGETHER_MS)
  );
}

/** What goes wrong at the very instant of a known absence belongs to it. */
export function inSameReport(earlier: Incident, incident: Incident): boolean {
  return (
    earlier.type === "absence" && earlier.how !== "unreachable" && earlier.begin === incident.begin
  );
}

/** This holds on either side: seen from the smaller one, it is the others that are missing. */
export function missedAsCutBegan(earlier: Incident, incident: Incident): boolean {
  return (
    isPartition(earlier) &&
    earlier.problem.sides.flat().includes(subjectOf(incident) ?? "") &&
    beginTogether(earlier, incident, STAGGER_MS)
  );
}

/** A partition has cut off the member, or the other end of its link. */
export function behindCut(earlier: Incident, incident: Incident): boolean {
  return (
    isPartition(earlier) &&
    (isAbout(earlier, subjectOf(incident)) || isAbout(earlier, partnerOf(incident))) &&
    meet(earlier, incident, STAGGER_MS)
  );
}

/** A member that was both out of reach and down is silent for the first reason. */
export function stillOutOfReach(earlier: Incident, incident: Incident): boolean {
  return !isCrash(earlier) && stillAway(earlier, incident);
}

/** The member was away already. Once it has been seen back, its next absence is a new one. */
export function stillAway(earlier: Incident, incident: Incident): boolean {
  if (!isFault(earlier) || !isAbout(earlier, subjectOf(incident))) return false;
  const wouldBeSeenBack =
    earlier.type === "absence" && incident.type === "absence" && !earlier.cutOff;
  return meet(earlier, incident, wouldBeSeenBack ? TOGETHER_MS / 2 : STAGGER_MS);
}

/** A link fails because the member at its other end is away. */
export function partnerAway(earlier: Incident, incident: Incident): boolean {
  return (
    isFault(earlier) &&
    isAbout(earlier, partnerOf(incident)) &&
    meet(earlier, incident, REACTION_MS)
  );
}

/** Members that fall silent together were hit by one blow. */
export function missedTogether(earlier: Incident, incident: Incident): boolean {
  return isFault(earlier) && !isCrash(earlier) && beginTogether(earlier, incident, STAGGER_MS);
}

/** A member lags, or needs a snapshot, because of what last happened to it. */
export function catchingUp(earlier: Incident, incident: Incident): boolean {
  return (
    earlier.type !== "flapping" &&
    isAbout(earlier, subjectOf(incident)) &&
    earlier.begin <= incident.begin
  );
}

function partnerOf(incident: Incident): string | undefined {
  return isProblem(incident) ? incident.problem.links[0]?.from : undefined;
}
