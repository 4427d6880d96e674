/** What stays out of an episode, although another rule would put it there? */
import type { Incident } from "../../detect/incidents/index.ts";
import { MISSED_MS, TOGETHER_MS, isFault, isSplit, leaderLossOf } from "../subjects.ts";

/** Whether a fault came too late to explain an outage. One without a seen beginning may be older. */
export function comesAfter(fault: Incident, outage: Incident): boolean {
  const delay = fault.begin - outage.begin;
  if (delay <= TOGETHER_MS / 2 || !isFault(fault)) return false;
  if (fault.beganUnseen !== true) return true;
  const isOfCut = leaderLossOf(outage)?.how === "was cut off";
  return delay > MISSED_MS && !(isOfCut && isSplit(fault));
}

/**
 * A leader that falls after the repair begins a new episode, if the fault has had its own election.
 */
export function fallsAfterRepair(
  cause: Incident,
  incident: Incident,
  hasHadElection: boolean,
): boolean {
  if (!hasHadElection || incident.type !== "leaderless" || incident.lost === undefined)
    return false;
  return isFault(cause) && (cause.end ?? Infinity) <= incident.begin + MISSED_MS;
}
