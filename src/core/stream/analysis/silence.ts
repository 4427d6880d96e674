/** Says what the silence of a source means: that nothing changed, or that nothing is known. */
import type { Duration } from "../../base/index.ts";
import type { Cluster } from "../cluster/index.ts";
import { originTraits } from "../protocol/index.ts";
import { type Freshness, freshnessOf } from "./freshness.ts";

export function isFromLogs({
  origin,
}: {
  readonly origin?: Cluster["origin"] | undefined;
}): boolean {
  return originTraits(origin).isLogs;
}

/** Healthy members may log nothing for hours. But so do members that have all stopped at once. */
export const QUIET_LOGS_MS = 90_000;

/** Logs have no pace, and are never silent for too long: only their state grows old. */
export function sourceFreshness(
  age: Duration,
  usual: Duration | undefined,
  cluster?: Cluster,
): Freshness {
  if (cluster === undefined || !isFromLogs(cluster)) return freshnessOf(age, usual);
  return age < QUIET_LOGS_MS ? "live" : "quiet";
}

/** The source has a pace, and is far behind it: anything may have happened meanwhile. */
export function isBlindPause(
  pause: Duration,
  usual: Duration | undefined,
  source: { readonly cluster: Cluster },
): boolean {
  return (
    usual !== undefined &&
    freshnessOf(pause, usual) === "silent" &&
    !originTraits(source.cluster.origin).reportsEachChange
  );
}
