/** Gives a step the words of its slide, and leaves out the parts that the slide doesn't show. */
import type { Cluster, ClusterNode } from "#viewer/core/cluster/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import type { ShownTimers, StepMessage } from "#viewer/core/picture/overlays/index.ts";
import type {
  ReplayStep,
  SlidePart,
  WriteView,
} from "#workbench/core/history/tell/election-replay/index.ts";
import type { Session } from "../store/index.ts";
import type { Chapter, Part, Slide } from "./chapters.ts";

const NO_RINGS: ShownTimers = {
  hasRings: false,
  isWaiting: () => false,
  timerAt: () => undefined,
  heartbeatAt: () => undefined,
};

export interface ScriptedStep {
  readonly slide: Slide;
  readonly step: ReplayStep;
}

export function drawSlides(
  session: Session,
  chapter: Chapter,
  scripted: readonly ScriptedStep[],
): readonly ReplayStep[] {
  // Rings make the members smaller, so a chapter has room for them on all of its slides or on none.
  const hasRings = chapter.slides.some(({ shows = chapter.shows }) => shows.includes("timers"));
  const withoutTimers = { ...NO_RINGS, hasRings };

  return scripted.map(({ slide, step }, index): ReplayStep => {
    const {
      says: [headline, explanation = ""],
      shows = chapter.shows,
      asked,
    } = slide;
    const earlier = scripted.slice(0, index).map((each) => each.step);

    return {
      ...step,
      label: headline,
      headline,
      explanation,
      cluster: keepKnown(step.cluster, shows),
      hidesRoles: !shows.includes("roles"),
      keepsSize: true,
      leavesOut: listLeftOut(step, shows),
      ...(slide.isOfGraph && { isOfGraph: true }),
      ...(asked !== undefined && { asked: asked[1] }),
      ...(!shows.includes("timers") && { timers: withoutTimers }),
      ...(shows.includes("heartbeats") && { messages: findHeartbeats(session.fullEventLog, step) }),
      ...(step.write && { write: withOneTermEach(step.write) }),
      ...(step.write && !shows.includes("copies") && { tallies: [] }),
      // A step's second slide has no link of its own.
      ...(earlier.includes(step) && { parts: [] }),
    };
  });
}

function listLeftOut({ write }: ReplayStep, shows: readonly Part[]): readonly SlidePart[] {
  const isShown: readonly (readonly [SlidePart, boolean])[] = [
    ["log", shows.includes("log")],
    // That of a cluster at rest uses words which the class may not know.
    ["caption", write !== undefined],
    ["commit marks", shows.includes("commits")],
    ["overwritten entries", shows.includes("overwritten")],
  ];
  return isShown.flatMap(([part, is]) => (is ? [] : part));
}

/** The members without their terms, and all in the plain shape of a follower, until those are named. */
function keepKnown(cluster: Cluster, shows: readonly Part[]): Cluster {
  if (shows.includes("terms")) return cluster;

  const plain = (node: ClusterNode): ClusterNode => ({
    ...node,
    raft: {},
    role: shows.includes("roles") ? node.role : "follower",
  });
  return {
    ...cluster,
    nodes: new Map([...cluster.nodes].map(([uuid, node]) => [uuid, plain(node)])),
  };
}

/** The class is told that a cell has the term in which its entry was made, whatever pfsd calls a copy. */
function withOneTermEach(write: WriteView): WriteView {
  const members = new Map(write.logs.members);
  for (const [uuid, log] of members) {
    const { labels: _, ...plain } = log;
    members.set(uuid, plain);
  }
  return { ...write, logs: { ...write.logs, members } };
}

/** The last heartbeat that each follower had got by the step. */
function findHeartbeats(eventLog: EventLog, { at, cluster }: ReplayStep): readonly StepMessage[] {
  const byTarget = new Map<string, StepMessage>();
  const followers = cluster.nodes.size - 1;
  for (
    let record = eventLog.seqAt(at) - 1;
    record >= eventLog.first && byTarget.size < followers;
    record -= 1
  ) {
    const event = eventLog.eventAt(record);
    if (event?.details !== "heartbeat" || byTarget.has(event.target)) continue;

    const { source, target, details } = event;
    byTarget.set(target, { record, source, target, details, isReply: false, isLost: false });
  }

  return [...byTarget.values()];
}
