/**
 * Gives the election timer that runs out a step of its own, just before the first candidacy that it
 * causes. The other timers race beside it: a member that stands later reveals its timeout. Where
 * members have rings, a winner's second timeout is a part of its request.
 *
 * A candidacy alone doesn't prove a timeout, since a leader may have handed over. So the follower
 * must have gone without a heartbeat for as long as its range says or, without a range, until one
 * was overdue.
 */
import { type Instant, clamp, duration, formatDuration, instant } from "#viewer/core/base/index.ts";
import { type Cluster, type ClusterNode, isLearner, statusOf } from "#viewer/core/cluster/index.ts";
import type { ElectionTimers } from "../../../stream/stream-state/index.ts";
import { electionKindOf, habitsOf, hasElectionTimer } from "#viewer/core/protocol/index.ts";
import type { NameOfUuid } from "../../detect/incidents/index.ts";
import { withStepBefore } from "./added-step.ts";
import type { WasReadLate } from "./offset-bounds.ts";
import type { ElectionReplay, ReplayStep } from "./replay.ts";
import type { TimerRace, KnownTimer } from "#viewer/core/picture/overlays/index.ts";

/** Two reports may be delayed so differently, as a share of the longest timeout. */
export const JITTER = 0.05;

export function withTimerStep(
  replay: ElectionReplay,
  timers: ElectionTimers,
  nameOf: NameOfUuid,
  wasReadLate: WasReadLate = () => false,
): ElectionReplay {
  const { steps, span } = replay;
  if (span.lost?.transferredTo !== undefined || steps.some(isHandover)) return replay;

  const describeFirst: TimeoutWording = (node, moment) => {
    const name = nameOf(node.uuid);
    const silence = describeSilence(node, moment, timers, nameOf, wasReadLate);
    if (silence !== undefined) return { headline: `${name} times out.`, explanation: silence };

    const timer = timerEndingIn(node, moment, timers);
    if (timer === undefined) return undefined;
    const race = findRace(moment, replay, timers);
    const range = timer.bound && `: ${timer.bound.minMs / 1_000} to ${timer.timeoutMs / 1_000} s`;
    return {
      headline: `${name}’s timer runs out${race ? " first" : ""}.`,
      explanation: `Timeouts are random${range ?? ""}.`,
      ...(race && { race }),
    };
  };

  const wonTerm = steps.at(-1)?.cluster.nodes.get(span.winner ?? "")?.raft?.term;
  const describeRetry: TimeoutWording = ({ uuid, role, raft }, { next }) => {
    const { term } = next.cluster.nodes.get(uuid)?.raft ?? {};
    const isNextTerm = term === wonTerm && term === (raft?.term ?? NaN) + 1;
    if (uuid !== span.winner || role !== "candidate" || !isNextTerm) return undefined;

    const headline = `${nameOf(uuid)} times out again.`;
    return { headline, explanation: "In a new term, everyone has a new vote." };
  };

  const withFirst = insertStep(replay, describeFirst, nameOf, (step, request) => [step, request]);
  if (!timers.hasRanges) return withFirst;

  return insertStep(withFirst, describeRetry, nameOf, (step, request) => {
    const does = request.messages.length > 0 ? "asks for votes" : "stands";
    const headline = `${step.label} again, and ${does} in term ${wonTerm}.`;
    return [{ ...request, headline, explanation: "", parts: [step, ...(request.parts ?? [])] }];
  });
}

/** The instant just before a member stands in the step `next`, with the members as they are then. */
interface Moment {
  readonly cluster: Cluster;
  readonly at: Instant;
  readonly next: ReplayStep;
}

/** Words a member's timeout, if it is the one to tell. */
type TimeoutWording = (
  node: ClusterNode,
  moment: Moment,
) => Pick<ReplayStep, "headline" | "explanation" | "race"> | undefined;

/**
 * Inserts a single step before the first request whose candidate's timeout has words. `fold` gives
 * the folded steps that replace that request.
 */
function insertStep(
  replay: ElectionReplay,
  describe: TimeoutWording,
  nameOf: NameOfUuid,
  fold: (step: ReplayStep, request: ReplayStep) => readonly ReplayStep[],
): ElectionReplay {
  const { steps, folded, clusterBefore } = replay;
  for (const [place, request] of folded.entries()) {
    const [first] = request.parts ?? [];
    if (first === undefined || candidateIn(first) !== candidateIn(request)) continue;

    const index = steps.indexOf(first);
    const before = steps[index - 1] ?? folded[place - 1] ?? { cluster: clusterBefore, tallies: [] };
    const step = createTimerStep(before, first, describe, nameOf);
    if (step !== undefined) return withStepBefore(replay, place, step, fold(step, request));
  }

  return replay;
}

function isHandover({ messages }: ReplayStep): boolean {
  return messages.some(({ details }) => electionKindOf(details) === "transfer");
}

/** The step between `before` and `next`, if a member stands in `next` because its timer ran out. */
function createTimerStep(
  { cluster, tallies }: Pick<ReplayStep, "cluster" | "tallies">,
  next: ReplayStep,
  describe: TimeoutWording,
  nameOf: NameOfUuid,
): ReplayStep | undefined {
  const node = cluster.nodes.get(candidateIn(next) ?? "");
  // A link that knows only the candidacy's time must still find the candidacy nearest.
  const at = instant(next.at - 1);
  const wording = node && describe(node, { cluster, at, next });
  if (node === undefined || wording === undefined) return undefined;

  return {
    kind: "role",
    isUnnumbered: true,
    timedOut: node.uuid,
    at,
    offset: Math.max(0, next.offset),
    cluster,
    changes: [],
    messages: [],
    requests: [],
    tallies,
    label: `${nameOf(node.uuid)} times out`,
    ...wording,
  };
}

function candidateIn({ kind, changes: [change], messages }: ReplayStep): string | undefined {
  if (kind === "requests") return messages[0]?.source;
  return kind === "role" && change?.status.endsWith("candidate") ? change.node : undefined;
}

/** For a follower whose timer is not known: says for how long it has waited, if that is too long. */
function describeSilence(
  node: ClusterNode,
  { cluster, at }: Moment,
  timers: ElectionTimers,
  nameOf: NameOfUuid,
  wasReadLate: WasReadLate,
): string | undefined {
  const last = timers.timerAt(node, cluster, at)
    ? undefined
    : timers.heartbeatAt(node, cluster, at);
  if (last === undefined || at < last.overdueAt) return undefined;
  if (wasReadLate(last.reportedAt) || wasReadLate(at)) return undefined;

  const waited = formatDuration(duration(Math.round((at - last.reportedAt) / 100) * 100));
  const caller = cluster.nodes.get(last.caller);
  const from = caller && statusOf(caller) === "leader" ? ` from ${nameOf(caller.uuid)}` : "";
  return `No heartbeat${from} to it was seen for ${waited}.`;
}

/** The member's timer, if it may end at this moment. */
function timerEndingIn(
  node: ClusterNode,
  { cluster, at }: Moment,
  timers: ElectionTimers,
): KnownTimer | undefined {
  const timer = timers.timerAt(node, cluster, at);
  if (timer === undefined) return undefined;

  const { bound, endsAt, timeoutMs } = timer;
  const slackMs = timeoutMs * JITTER;
  const earliest = bound ? bound.restart.at + bound.minMs : endsAt;
  return at >= earliest - slackMs && at <= endsAt + slackMs ? timer : undefined;
}

/**
 * Finds the timeouts of the members that wait at this moment. Returns undefined if another timer may
 * have run out before: one is not known, or somebody has stood already.
 */
function findRace(
  { cluster, at, next }: Moment,
  { steps, clusterBefore }: ElectionReplay,
  timers: ElectionTimers,
): TimerRace | undefined {
  if (steps.find(candidateIn) !== next) return undefined;

  const known = new Map<string, { timeoutMs: number; leftMs: number }>();
  let longestMs = 0;
  for (const node of cluster.nodes.values()) {
    if (!isWaiting(node)) continue;
    const timer = timers.timerAt(node, cluster, at);
    if (timer === undefined) return undefined;
    longestMs = Math.max(longestMs, timer.timeoutMs);

    const { uuid } = node;
    const { bound, timeoutMs, endsAt } = timer;
    if (bound === undefined) {
      known.set(uuid, {
        timeoutMs,
        leftMs: uuid === candidateIn(next) ? 0 : Math.max(0, endsAt - at),
      });
      continue;
    }

    // A later call may have restarted the timer unseen: one whose reply a cut has swallowed, or the
    // last of an exporter that went down.
    const { caller } = bound.restart;
    const hasEndedInSight =
      cluster.nodes.get(caller)?.isInactive && !clusterBefore.nodes.get(caller)?.isExporter;
    if (!hasEndedInSight && !habitsOf(cluster.origin).reportsArrivals) continue;

    // The same timer must still run when the member stands.
    const stands = steps.find((step) => candidateIn(step) === uuid);
    const then =
      stands && timerEndingIn(node, { cluster, at: instant(stands.at - 1), next }, timers);
    if (stands === undefined || then?.endsAt !== endsAt) continue;
    const leftMs = Math.max(0, stands.offset - next.offset);
    const waitedMs = at - bound.restart.at + leftMs;
    known.set(uuid, { timeoutMs: clamp(waitedMs, bound.minMs, timeoutMs), leftMs });
  }

  return { longestMs, timers: known };
}

function isWaiting(node: ClusterNode): boolean {
  return !isLearner(node) && hasElectionTimer(statusOf(node));
}
