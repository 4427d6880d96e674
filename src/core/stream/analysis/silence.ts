/** Says what the silence of a source means: that nothing changed, or that nothing is known. */
import type { Duration } from "../../base/index.ts";
import type { Cluster } from "../cluster/index.ts";
import { freshnessOf } from "./freshness.ts";

/** Whoever makes a stream of logs names them as its origin: “etcd logs”. */
export function isFromLogs({ origin }: Cluster): boolean {
  return origin?.kind.endsWith(" logs") === true;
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
    !reportsEachChange(source.cluster)
  );
}

function reportsEachChange(cluster: Cluster): boolean {
  const { origin, nodes } = cluster;
  // A file of printed lines has no origin; unlike pfsd, its nodes report their terms.
  if (origin === undefined) return [...nodes.values()].some(({ raft }) => raft !== undefined);
  return isFromLogs(cluster) || origin.kind === "simulation" || origin.kind === "Raft program";
}
