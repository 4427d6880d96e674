/** The split in view, worked out once for graph, sentence and images. */
import { type Instant, instant } from "../../../core/base/index.ts";
import type { ElectionReplay } from "../../../core/history/replay/index.ts";
import { type Cluster, hasSameStatus, isCutOff } from "../../../core/stream/cluster/index.ts";
import {
  type Split,
  canSplit,
  splitAmong,
  splitAt,
  splitDuring,
} from "../../../core/stream/splits/index.ts";
import type { Timeline } from "../../../core/stream/timeline/index.ts";
import { type View, lastingProblems } from "../../store/index.ts";

/** While time runs, the timeline is read this often. */
const READ_MS = 500;

interface SplitReading {
  readonly split: Split | undefined;
  readonly cluster: Cluster;
  readonly problems: ReturnType<typeof lastingProblems>;
  readonly at: Instant;
  readonly next: number;
}

const readings = new WeakMap<Timeline, SplitReading>();
const ofElections = new WeakMap<ElectionReplay, Split | undefined>();

/** The same object until it changes. Slow motion has that of its election, through all steps. */
export function splitInView(view: View): Split | undefined {
  const { session, cluster, slowMotion } = view;
  if (session === undefined || !canSplit(cluster)) return undefined;
  if (slowMotion !== undefined) return splitOfElection(slowMotion.replay, session.fullTimeline);
  const { timeline } = session;
  // A source that has gone quiet neither ends a split nor prolongs it.
  const at = view.greyed || view.isLastKnown ? timeline.lastAt : session.playheadTime();
  const last = readings.get(timeline);
  const problems = lastingProblems(view);
  if (last?.problems === problems && hasSameStatuses(last.cluster, cluster)) {
    const isRecent = session.isPaused?.() !== true && at > last.at && at < last.at + READ_MS;
    if (isRecent || (at === last.at && timeline.next === last.next)) return last.split;
  }
  const found = splitAmong(problems, cluster) ?? splitAt(timeline, cluster, at);
  const split = JSON.stringify(found) === JSON.stringify(last?.split) ? last?.split : found;
  readings.set(timeline, { split, cluster, problems, at, next: timeline.next });
  return split;
}

/** When `splitInView` may have another answer, even if nothing more arrives. */
export function nextSplitAt({ session, slowMotion, greyed, isLastKnown, cluster }: View): Instant {
  const last = session && readings.get(session.timeline);
  if (last === undefined || slowMotion || greyed || isLastKnown) return instant(Infinity);
  const isOpen = last.split !== undefined || last.next !== session?.timeline.next;
  const mayChange = canSplit(cluster) && (isOpen || [...cluster.nodes.values()].some(isCutOff));
  return instant(mayChange ? last.at + READ_MS : Infinity);
}

function splitOfElection(replay: ElectionReplay, timeline: Timeline): Split | undefined {
  const end = replay.steps.at(-1);
  if (end && !ofElections.has(replay))
    ofElections.set(replay, splitDuring(timeline, end.cluster, end.at));
  return ofElections.get(replay);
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
