/**
 * Compares what several nodes report. In a partition each node has its own view, and a leader that
 * is cut off still sees itself as the leader.
 */
import type { QueueView } from "./queue-client.ts";

export interface ClusterView {
  /** The view that counts: the first one that reaches a majority, if there is one. */
  readonly view: QueueView;
  /** The node with that view reaches a majority. If not, it may be cut off itself. */
  readonly hasMajority: boolean;
  /**
   * Two nodes have named different leaders for longer than a new leader's record takes to spread.
   */
  readonly isDisputed: boolean;
  /** The members that are running, but are cut off from other running members. */
  readonly isolated: ReadonlySet<string>;
}

/** A new leader's record is on every node after this time. */
const SPREAD_MS = 500;

/** Merges the nodes' views. `answeredSince` tells whether a member has answered us since a time. */
export function compareViews(
  views: readonly [QueueView, ...QueueView[]],
  answeredSince: (node: string, since: number) => boolean,
): ClusterView {
  const runsSince = (node: string, since: number): boolean =>
    answeredSince(node, since) ||
    views.some(({ online, askedAt }) => online.has(node) && askedAt >= since);
  const wide = views.filter(reachesMajority);
  const [view = views[0]] = wide;
  const hasMajority = wide.length > 0;

  return {
    view,
    hasMajority,
    isDisputed: (hasMajority ? wide : views).some((other) => contradicts(other, view)),
    isolated: new Set(hasMajority ? runningLost(view, runsSince) : cutOff(views, runsSince)),
  };
}

function reachesMajority({ online, members }: QueueView): boolean {
  return 2 * online.size > members.length;
}

function contradicts(a: QueueView, b: QueueView): boolean {
  if (a.leader === undefined || b.leader === undefined || a.leader === b.leader) return false;
  const settled = Math.max(a.leaderSince, b.leaderSince) + SPREAD_MS;
  return Math.min(a.askedAt, b.askedAt) >= settled;
}

function runningLost(
  { lostSince }: QueueView,
  runsSince: (node: string, since: number) => boolean,
): readonly string[] {
  return [...lostSince].flatMap(([node, since]) => (runsSince(node, since) ? [node] : []));
}

/** The members on each minority side that has lost contact with members that are still running. */
function cutOff(
  views: readonly QueueView[],
  runsSince: (node: string, since: number) => boolean,
): readonly string[] {
  return views.flatMap((view) => (runningLost(view, runsSince).length > 0 ? [...view.online] : []));
}
