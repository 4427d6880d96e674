// Compares what several nodes report. In a partition each node has its own view, and a leader
// that is cut off goes on leading in its own.
import type { QueueView } from "./queue-client.ts";

export interface ClusterView {
  /** The view that counts: the first one that reaches a majority, if there is one. */
  readonly view: QueueView;
  /** The node with that view reaches a majority. If not, it may be cut off itself. */
  readonly hasMajority: boolean;
  /** Another node names another leader, and has done so for longer than records need to spread. */
  readonly isDisputed: boolean;
  /** Members that run and can't reach others that run. */
  readonly isolated: ReadonlySet<string>;
}

/** A new leader's record is on every node after this time. */
const SPREAD_MS = 500;

/** `answeredSince`: true if that member has answered itself since then. */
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

/** Each of these nodes reaches only a minority, while members outside of it run. */
function cutOff(
  views: readonly QueueView[],
  runsSince: (node: string, since: number) => boolean,
): readonly string[] {
  return views.flatMap((view) => (runningLost(view, runsSince).length > 0 ? [...view.online] : []));
}
