/** Says what the silence of a source means: that nothing changed, or that nothing is known. */
import type { Duration } from "../../base/index.ts";
import type { Cluster } from "../cluster/index.ts";
import { PRINTED_LINES } from "../protocol/index.ts";
import { freshnessOf } from "./freshness.ts";

/** Kinds of origin, beside logs, whose silence says that nothing changed. */
const REPORT_EACH_CHANGE: ReadonlySet<string | undefined> = new Set([
  "simulation",
  "Raft program",
  PRINTED_LINES,
]);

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
  return isFromLogs(cluster) || REPORT_EACH_CHANGE.has(cluster.origin?.kind);
}
