/** The words for a time without a leader, which the header, the timeline and the cards share. */
import { type Cluster, assess, isCutOff } from "#viewer/core/cluster/index.ts";

/**
 * Says “No working leader” if a node that is cut off still claims to lead. That node is drawn as a
 * leader, so “No leader” would contradict the picture.
 */
export function noLeaderText(hasCutOffLeader: boolean): string {
  return hasCutOffLeader ? "No working leader" : "No leader";
}

/** `noLeaderText` for the cluster as it is now. `hadClaimant`: its outage began with such a node. */
export function noLeaderTextOf(cluster: Cluster, hadClaimant = false): string {
  return noLeaderText(hadClaimant || assess(cluster).claimants.some(isCutOff));
}
