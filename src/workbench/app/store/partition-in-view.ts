/**
 * Finds the network partition (split) at the instant in view. The result is cached, so that the
 * graph, the summary and saved images all show the same one.
 */
import { type Instant, instant, keptIfSame, memoizeWeak } from "#viewer/core/base/index.ts";
import type { NodePair } from "#viewer/core/picture/layout/index.ts";
import { type Cluster, hasSameStatus, isCutOff } from "#viewer/core/cluster/index.ts";
import {
  canBePartitioned,
  countSidesApart,
  cutNetworkOf,
  freshCutAt,
  partitionAmong,
  partitionAt,
} from "#workbench/core/stream/partitions/index.ts";
import { isPartitionShown } from "#workbench/core/history/detect/findings/index.ts";
import type { Partition } from "#viewer/core/picture/overlays/index.ts";
import { LATE_REPORT_MS, type Problem } from "#viewer/core/protocol/index.ts";
import type { AppState } from "./app-store.ts";
import { cutsInSlowMotion, toldPartitionAt } from "./replay-cuts.ts";
import { type Session, problemsTime } from "./session.ts";

/** While time runs, the event log is searched for a partition at most this often. */
const READ_MS = 500;

interface PartitionReading {
  readonly partition: Partition | undefined;
  /** What the graph draws: `partition`, or else a cut that the source has only just reported. */
  readonly drawn: Partition | undefined;
  readonly cluster: Cluster;
  readonly problems: readonly Problem[] | undefined;
  /** That of the partitions that the cards tell. */
  readonly version: number | undefined;
  readonly at: Instant;
  readonly next: number;
}

const createCache = (): { last?: PartitionReading } => ({});
const cacheOf = ({ attachments, eventLog }: Session) =>
  attachments.forPart(eventLog).getOrCreate(createCache);

/** Returns the partition at the instant in view, if any. It is the same object until it changes. */
export function partitionInView(state: AppState): Partition | undefined {
  const { session, cluster, slowMotion } = state;
  if (session === undefined || !canBePartitioned(cluster)) return undefined;
  if (slowMotion !== undefined) return cutsInSlowMotion(slowMotion, session)?.partition;

  const { eventLog } = session;
  // If the source has gone quiet, judge at its last event: silence says nothing about a partition.
  const at = state.greyed || state.isLastKnown ? eventLog.lastAt : session.playheadTime();
  const cache = cacheOf(session);
  const { last } = cache;
  const problems = session.problems?.ongoingAt(problemsTime(state));
  const version = session.findings?.detectors.partitions.version;
  if (
    last &&
    last.problems === problems &&
    last.version === version &&
    last.cluster.cuts === cluster.cuts &&
    hasSameStatuses(last.cluster, cluster) &&
    !isCrossed(last.drawn, state, last.at, at)
  ) {
    const isRecent = session.isPaused?.() !== true && at > last.at && at < last.at + READ_MS;
    if (isRecent || (at === last.at && eventLog.next === last.next)) return last.partition;
  }

  const unlessCrossed = (found: Partition | undefined): Partition | undefined =>
    isCrossed(found, state, at, at) ? undefined : found;
  const found =
    partitionAmong(problems ?? [], cluster) ??
    ifShown(partitionAt(eventLog, cluster, at), session, cluster, at);
  const partition = keptIfSame(last?.partition, unlessCrossed(found));
  const drawn =
    partition ?? keptIfSame(last?.drawn, unlessCrossed(freshCutAt(eventLog, cluster, at)));
  cache.last = { partition, drawn, cluster, problems, version, at, next: eventLog.next };

  return partition;
}

/** Whether a message has got across the partition since then, or does so in the picture of `at`. */
function isCrossed(
  partition: Partition | undefined,
  state: AppState,
  since: number,
  at: Instant,
): boolean {
  const { session, cluster } = state;
  if (partition === undefined || session === undefined || cluster.cuts !== undefined) return false;

  // Messages that were on their way may arrive just after a cut.
  const time = {
    since: Math.max(since, partition.since + LATE_REPORT_MS),
    until: flownUntil(state, at),
  };
  const sides = partition.sides.map(({ members }) => members);
  return countSidesApart(session.fullEventLog, cluster, sides, time) < sides.length;
}

/** The last instant whose packets may fly in the picture of `at`: not all wait for a held moment. */
export function flownUntil({ drawn }: AppState, at: Instant): Instant {
  return drawn?.at === at ? instant(drawn.until) : at;
}

function ifShown(
  partition: Partition | undefined,
  session: Session,
  cluster: Cluster,
  at: Instant,
): Partition | undefined {
  const told =
    partition && toldPartitionAt(session, cluster, at)?.sides.map(({ members }) => members);
  return partition && isPartitionShown(partition, told) ? partition : undefined;
}

/**
 * Returns the partition that the graph draws. The graph shows a cut as soon as the source reports it,
 * while the sentences wait until the traffic confirms it.
 */
export function drawnPartition(state: AppState): Partition | undefined {
  const { session, cluster, slowMotion } = state;
  const partition = partitionInView(state);
  if (session === undefined || slowMotion !== undefined || !canBePartitioned(cluster)) {
    return partition;
  }
  return cacheOf(session).last?.drawn;
}

const singleCutsOf = memoizeWeak((_cuts: object, cluster: Cluster): readonly NodePair[] => {
  const pairs = cutNetworkOf(cluster).single.map(({ from, to }): NodePair =>
    from < to ? [from, to] : [to, from],
  );
  return [...new Map(pairs.map((pair) => [JSON.stringify(pair), pair])).values()];
});

/** The single links that the source reports as cut. It is the same list until the cuts change. */
export function drawnCutLinks({
  session,
  cluster,
  slowMotion,
}: AppState): readonly NodePair[] | undefined {
  if (session === undefined || !canBePartitioned(cluster)) return undefined;
  if (slowMotion !== undefined) return cutsInSlowMotion(slowMotion, session)?.links;
  return cluster.cuts && singleCutsOf(cluster.cuts, cluster);
}

/** When `partitionInView` may have another answer, even if nothing more arrives. */
export function nextPartitionAt({
  session,
  slowMotion,
  greyed,
  isLastKnown,
  cluster,
}: AppState): Instant {
  const last = session && cacheOf(session).last;
  if (last === undefined || slowMotion || greyed || isLastKnown) return instant(Infinity);
  const isOpen = last.partition !== undefined || last.next !== session?.eventLog.next;
  const mayChange =
    canBePartitioned(cluster) && (isOpen || [...cluster.nodes.values()].some(isCutOff));
  return instant(mayChange ? last.at + READ_MS : Infinity);
}

function hasSameStatuses({ nodes }: Cluster, { nodes: others }: Cluster): boolean {
  if (nodes === others) return true;
  return (
    nodes.size === others.size &&
    [...nodes].every(([uuid, node]) => {
      const other = others.get(uuid);
      return other !== undefined && hasSameStatus(node, other);
    })
  );
}
