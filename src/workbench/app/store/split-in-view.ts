/**
 * Finds the network partition (split) at the instant in view. The result is cached, so that the
 * graph, the summary and saved images all show the same one.
 */
import { type Instant, instant, keptIfSame, memoizeWeak } from "../../../viewer/core/base/index.ts";
import type { NodePair } from "../../../viewer/core/picture/layout/index.ts";
import { type Cluster, hasSameStatus, isCutOff } from "../../../viewer/core/cluster/index.ts";
import {
  canSplit,
  countSidesApart,
  cutNetworkOf,
  freshCutAt,
  splitAmong,
  splitAt,
} from "../../core/stream/splits/index.ts";
import { isSplitShown } from "../../core/history/detect/findings/index.ts";
import type { Split } from "../../../viewer/core/picture/overlays/index.ts";
import { LATE_REPORT_MS, type Problem } from "../../../viewer/core/protocol/index.ts";
import type { AppState } from "./app-store.ts";
import { cutsInSlowMotion, toldSplitAt } from "./replay-cuts.ts";
import { type Session, problemsTime } from "./session.ts";

/** While time runs, the event log is searched for a split at most this often. */
const READ_MS = 500;

interface SplitReading {
  readonly split: Split | undefined;
  /** What the graph draws: `split`, or else a cut that the source has only just reported. */
  readonly drawn: Split | undefined;
  readonly cluster: Cluster;
  readonly problems: readonly Problem[] | undefined;
  /** That of the splits that the cards tell. */
  readonly version: number | undefined;
  readonly at: Instant;
  readonly next: number;
}

const createCache = (): { last?: SplitReading } => ({});
const cacheOf = ({ attachments, eventLog }: Session) =>
  attachments.forPart(eventLog).getOrCreate(createCache);

/** Returns the split at the instant in view, if any. It is the same object until it changes. */
export function splitInView(state: AppState): Split | undefined {
  const { session, cluster, slowMotion } = state;
  if (session === undefined || !canSplit(cluster)) return undefined;
  if (slowMotion !== undefined) return cutsInSlowMotion(slowMotion, session)?.split;

  const { eventLog } = session;
  // If the source has gone quiet, judge at its last event: silence says nothing about a split.
  const at = state.greyed || state.isLastKnown ? eventLog.lastAt : session.playheadTime();
  const cache = cacheOf(session);
  const { last } = cache;
  const problems = session.problems?.ongoingAt(problemsTime(state));
  const version = session.findings?.detectors.splits.version;
  if (
    last &&
    last.problems === problems &&
    last.version === version &&
    last.cluster.cuts === cluster.cuts &&
    hasSameStatuses(last.cluster, cluster) &&
    !isCrossed(last.drawn, state, last.at, at)
  ) {
    const isRecent = session.isPaused?.() !== true && at > last.at && at < last.at + READ_MS;
    if (isRecent || (at === last.at && eventLog.next === last.next)) return last.split;
  }

  const unlessCrossed = (found: Split | undefined): Split | undefined =>
    isCrossed(found, state, at, at) ? undefined : found;
  const found =
    splitAmong(problems ?? [], cluster) ??
    ifShown(splitAt(eventLog, cluster, at), session, cluster, at);
  const split = keptIfSame(last?.split, unlessCrossed(found));
  const drawn = split ?? keptIfSame(last?.drawn, unlessCrossed(freshCutAt(eventLog, cluster, at)));
  cache.last = { split, drawn, cluster, problems, version, at, next: eventLog.next };

  return split;
}

/** Whether a message has got across the split since then, or does so in the picture of `at`. */
function isCrossed(split: Split | undefined, state: AppState, since: number, at: Instant): boolean {
  const { session, cluster } = state;
  if (split === undefined || session === undefined || cluster.cuts !== undefined) return false;

  // Messages that were on their way may arrive just after a cut.
  const time = {
    since: Math.max(since, split.since + LATE_REPORT_MS),
    until: flownUntil(state, at),
  };
  const sides = split.sides.map(({ members }) => members);
  return countSidesApart(session.fullEventLog, cluster, sides, time) < sides.length;
}

/** The last instant whose packets may fly in the picture of `at`: not all wait for a held moment. */
export function flownUntil({ drawn }: AppState, at: Instant): Instant {
  return drawn?.at === at ? instant(drawn.until) : at;
}

function ifShown(
  split: Split | undefined,
  session: Session,
  cluster: Cluster,
  at: Instant,
): Split | undefined {
  const told = split && toldSplitAt(session, cluster, at)?.sides.map(({ members }) => members);
  return split && isSplitShown(split, told) ? split : undefined;
}

/**
 * Returns the split that the graph draws. The graph shows a cut as soon as the source reports it,
 * while the sentences wait until the traffic confirms it.
 */
export function drawnSplit(state: AppState): Split | undefined {
  const { session, cluster, slowMotion } = state;
  const split = splitInView(state);
  if (session === undefined || slowMotion !== undefined || !canSplit(cluster)) return split;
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
  if (session === undefined || !canSplit(cluster)) return undefined;
  if (slowMotion !== undefined) return cutsInSlowMotion(slowMotion, session)?.links;
  return cluster.cuts && singleCutsOf(cluster.cuts, cluster);
}

/** When `splitInView` may have another answer, even if nothing more arrives. */
export function nextSplitAt({
  session,
  slowMotion,
  greyed,
  isLastKnown,
  cluster,
}: AppState): Instant {
  const last = session && cacheOf(session).last;
  if (last === undefined || slowMotion || greyed || isLastKnown) return instant(Infinity);
  const isOpen = last.split !== undefined || last.next !== session?.eventLog.next;
  const mayChange = canSplit(cluster) && (isOpen || [...cluster.nodes.values()].some(isCutOff));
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
