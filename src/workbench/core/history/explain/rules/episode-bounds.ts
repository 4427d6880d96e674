/** What stays out of an episode, although another rule would put it there? */
import { STAGGER_MS } from "#viewer/core/protocol/index.ts";
import type { Incident } from "../../detect/incidents/index.ts";
import { FAULT_EXPLAINS_MS } from "../placement.ts";
import { TOGETHER_MS, isFault, isPartition, leaderLossOf } from "../subjects.ts";

/** Whether a fault came too late to explain an incident. One without a seen beginning may be older. */
export function comesAfter(fault: Incident, effect: Incident): boolean {
  const delay = fault.begin - effect.begin;
  if (delay <= TOGETHER_MS / 2 || !isFault(fault)) return false;
  if (fault.beganUnseen !== true) return true;
  const isOfCut = leaderLossOf(effect)?.how === "was cut off";
  return delay > STAGGER_MS && !(isOfCut && isPartition(fault));
}

/**
 * A leader that falls after the repair begins a new episode, if the fault has had its own election.
 */
export function fallsAfterRepair(
  cause: Incident,
  incident: Incident,
  hasHadElection: boolean,
): boolean {
  if (!hasHadElection || incident.type !== "leaderless" || incident.lost === undefined) {
    return false;
  }
  return isFault(cause) && (cause.end ?? Infinity) <= incident.begin + STAGGER_MS;
}

/** Whether an incident can still explain `next`, or any that is placed after it. */
export function mayExplain(incident: Incident, next: Incident, place: number): boolean {
  const end = incident.end ?? Infinity;
  // After a lost connection, we can't tell whether the same trouble goes on.
  if (next.type === "gap") return end > next.begin;
  if (incident.type !== "election") return end >= place - FAULT_EXPLAINS_MS;
  // Failed elections in a row are one episode, until somebody wins or is restarted.
  return !("winner" in next) && !(next.type === "member-event" && next.event === "restarted");
}

/** A member that is missed for a moment, or only by a follower, gets no card for that alone. */
export function isTrifle(incident: Incident): boolean {
  if (incident.type !== "absence") return false;
  const { how, begin, end = Infinity, isHearsay, wasReplacedBefore, demotedAt } = incident;
  if (how === "silent" && end === demotedAt) return true;
  return (isHearsay && !wasReplacedBefore) || (how === "unreachable" && end - begin < STAGGER_MS);
}
