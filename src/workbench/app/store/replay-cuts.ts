/** Finds the cuts that a step of slow motion draws: those of the cards, or else of the live graph. */
import { type Instant, memoizeWeak } from "#viewer/core/base/index.ts";
import type { Replay, ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import type { NodePair } from "#viewer/core/picture/layout/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { IN_FLIGHT_MS } from "#viewer/core/protocol/index.ts";
import { partitionAmong, partitionDuring } from "#workbench/core/stream/partitions/index.ts";
import type { Partition } from "#viewer/core/picture/overlays/index.ts";
import { sessionProblems } from "./problems.ts";
import type { Session } from "./session.ts";
import type { SlowMotion } from "./slices/playback.ts";

interface StepCuts {
  readonly partition: Partition | undefined;
  /** The single links that the source had reported as cut. */
  readonly links: readonly NodePair[];
}

function lastsAt(at: Instant): (span: { from: number; until?: number | undefined }) => boolean {
  return ({ from, until = Infinity }) => from <= at && at < until;
}

/** The partition that the cards tell of an instant. `cluster` has the members as they were then. */
export function toldPartitionAt(
  session: Session,
  cluster: Cluster,
  at: Instant,
): Partition | undefined {
  const { list = [], staged = [] } = sessionProblems(session) ?? {};
  return partitionAmong([...list, ...staged].filter(lastsAt(at)), cluster);
}

/** The partition that the live graph drew at an instant, unless reports that were on their way ended it. */
function seenPartitionAt(
  { findings }: Session,
  cluster: Cluster,
  at: Instant,
): Partition | undefined {
  const sightings = findings?.detectors.partitions.sightings;
  const seen = sightings?.seenAt(at);
  if (seen === undefined || seen !== sightings?.seenAt(at + IN_FLIGHT_MS)) return undefined;
  return partitionAmong([{ ...seen, confidence: "probable", beganUnseen: true }], cluster);
}

const partitionInMessages = memoizeWeak(({ cluster, at }: ReplayStep, eventLog: EventLog) =>
  partitionDuring(eventLog, cluster, at),
);

/** A partition may become evident only after it began, so this looks at later steps too. */
function inferredPartition(
  { type, steps }: Replay,
  step: ReplayStep,
  at: Instant,
  eventLog: EventLog,
): Partition | undefined {
  return steps
    .slice(type === "write" ? steps.indexOf(step) : -1)
    .map((each) => partitionInMessages(each, eventLog))
    .find((partition) => partition !== undefined && partition.since <= at);
}

/** Whether the step shows that a message got from one of these groups of members to another. */
function isCrossed(
  groups: readonly (readonly string[])[],
  step: ReplayStep,
  { steps }: Replay,
): boolean {
  const groupOf = (uuid: string): number => groups.findIndex((group) => group.includes(uuid));
  // Many sources report a request whether or not it arrives.
  const reportsLosses = step.cluster.origin?.cuts !== undefined;
  const hasEffect = step.write !== undefined && step.write.phase !== "sent";

  // The reply that deposes a leader is told without an arrow.
  const deposals = step.changes.flatMap(({ node: target }) => {
    const by = step.cluster.nodes.get(target)?.inferred.deposedBy;
    return by?.at === step.at ? { source: by.uuid, target, isLost: false, isReply: true } : [];
  });

  // A refusal proves that its call arrived, even if a later step tells it.
  const refusals = steps
    .filter(({ write }) => write?.phase === "refused")
    .filter(({ requests }) => step.messages.some(({ record }) => record === requests[0]?.record))
    .flatMap(({ messages }) => messages);

  return [...step.messages, ...deposals, ...refusals].some(
    ({ source, target, isLost, isReply }) => {
      const ends = [groupOf(source), groupOf(target)];
      const hasArrived = !isLost && (isReply || reportsLosses || hasEffect);
      return hasArrived && !ends.includes(-1) && ends[0] !== ends[1];
    },
  );
}

/** Whether the cards put the silence between these sides down to single links. */
function isToldAsLinks({ evidence, sides }: Partition, session: Session, at: Instant): boolean {
  if (evidence !== "no replies" && evidence !== "no messages") return false;
  const sideOf = (uuid: string): number => sides.findIndex(({ members }) => members.includes(uuid));
  return (sessionProblems(session)?.list ?? [])
    .filter(lastsAt(at))
    .some(({ links }) => links.some(({ from, to }) => sideOf(from) !== sideOf(to)));
}

const cutsOfStep = memoizeWeak(
  (step: ReplayStep, { replay, session }: { replay: Replay; session: Session }): StepCuts => {
    const at = step.picturedAt ?? step.at;
    // Silence is a poor guide beside a source that says who is apart.
    const isReported =
      step.cluster.origin?.cuts !== undefined || session.findings?.detectors.partitions.knowsReach;
    const inferred = isReported
      ? undefined
      : inferredPartition(replay, step, at, session.fullEventLog);
    const isBorneOut = inferred !== undefined && !isToldAsLinks(inferred, session, at);
    const partition = isBorneOut
      ? inferred
      : (toldPartitionAt(session, step.cluster, at) ?? seenPartitionAt(session, step.cluster, at));
    const sides = partition?.sides.map(({ members }) => members) ?? [];

    const links = (session.findings?.detectors.reportedCuts.findings ?? [])
      .filter(lastsAt(at))
      .flatMap((finding) => finding.links ?? [])
      .filter(({ from, to }) => !isCrossed([[from], [to]], step, replay))
      .map(({ from, to }): NodePair => [from, to]);

    return { partition: isCrossed(sides, step, replay) ? undefined : partition, links };
  },
);

export function cutsInSlowMotion(
  { replay, step }: Pick<SlowMotion, "replay" | "step">,
  session: Session,
): StepCuts | undefined {
  const shown = replay.steps[step];
  return shown && cutsOfStep(shown, { replay, session });
}
