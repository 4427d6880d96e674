/** Which earlier incident explains an election, or a time with no leader or with two? */
import { STAGGER_MS, REACTION_MS } from "#viewer/core/protocol/index.ts";
import type { Incident } from "../../detect/incidents/index.ts";
import {
  TOGETHER_MS,
  beginTogether,
  isAbout,
  isCrash,
  isDeposingRestart,
  isFault,
  isFinding,
  isFaultInForceAt,
  leaderLossOf,
  meet,
} from "../subjects.ts";

/** Failed elections in a row belong together. */
export function failedAgain(earlier: Incident): boolean {
  return earlier.type === "election" && earlier.winner === undefined;
}

/** A time without this leader has ended at the very instant. */
export function sameLoss(earlier: Incident, incident: Incident): boolean {
  return (
    earlier.type === "leaderless" &&
    earlier.end === incident.begin &&
    earlier.lost?.uuid === oldLeaderOf(incident)
  );
}

/** The leader was taken out of the cluster. */
export function leaderRemoved(earlier: Incident, incident: Incident): boolean {
  return (
    earlier.type === "member-event" &&
    leaderLossOf(incident)?.how === "left" &&
    isAbout(earlier, oldLeaderOf(incident))
  );
}

/** A fault hit the leader when it was lost. */
export function leaderAway(earlier: Incident, incident: Incident): boolean {
  return isFaultAtLoss(earlier, incident, TOGETHER_MS) && isAbout(earlier, oldLeaderOf(incident));
}

/** The leader lost its majority while a fault lasted. */
export function followersAway(earlier: Incident, incident: Incident): boolean {
  return (
    isFault(earlier) &&
    leaderLossOf(incident)?.how === "lost contact with the majority" &&
    isFaultInForceAt(earlier, lostAtOf(incident))
  );
}

/** A member that has missed the leader deposes it when it is back. */
export function deposerWasAway(earlier: Incident, incident: Incident): boolean {
  if (isDeposingRestart(earlier, incident)) return true;
  return (
    mayHaveHiddenLeader(earlier, incident) &&
    isAbout(earlier, leaderLossOf(incident)?.deposedBy?.uuid)
  );
}

/** A member that has missed the leader is the first to stand. */
export function candidateWasAway(earlier: Incident, incident: Incident): boolean {
  return (
    mayHaveHiddenLeader(earlier, incident) &&
    "candidacies" in incident &&
    isAbout(earlier, incident.candidacies[0]?.uuid)
  );
}

/** A member that has missed the leader has come to lead beside it. */
export function secondLeaderWasAway(earlier: Incident, incident: Incident): boolean {
  return (
    incident.type === "two-leaders" &&
    mayHaveHiddenLeader(earlier, incident) &&
    isAbout(earlier, incident.leaders.at(-1))
  );
}

/** There was no majority at about that time. */
export function majorityMissing(earlier: Incident, incident: Incident): boolean {
  return (
    (earlier.type === "quorum-lost" || isFinding(earlier, "no-majority")) &&
    meet(earlier, incident, REACTION_MS)
  );
}

/** An election goes on after a time in which we couldn't tell whether anybody led. */
export function stillUndecided(earlier: Incident, incident: Incident): boolean {
  return (
    earlier.type === "leaderless" &&
    earlier.winner === undefined &&
    oldLeaderOf(incident) === undefined
  );
}

/** If we don't know who led, a fault of the same moment explains the outage. */
export function faultAtSameTime(earlier: Incident, incident: Incident): boolean {
  return (
    isFault(earlier) &&
    beginTogether(earlier, incident, TOGETHER_MS) &&
    oldLeaderOf(incident) === undefined
  );
}

function oldLeaderOf(incident: Incident): string | undefined {
  return (
    leaderLossOf(incident)?.uuid ??
    (incident.type === "two-leaders" ? incident.leaders[0] : undefined)
  );
}

function lostAtOf(incident: Incident): number {
  return leaderLossOf(incident)?.at ?? incident.begin;
}

/** Whether `earlier` is a fault that lasted until at most `sinceMs` before the leader was lost. */
function isFaultAtLoss(earlier: Incident, incident: Incident, sinceMs: number): boolean {
  if (!isFault(earlier)) return false;
  const lostAt = lostAtOf(incident);
  return earlier.begin <= lostAt + STAGGER_MS && lostAt - sinceMs <= (earlier.end ?? Infinity);
}

function mayHaveHiddenLeader(earlier: Incident, incident: Incident): boolean {
  return !isCrash(earlier) && isFaultAtLoss(earlier, incident, REACTION_MS);
}
