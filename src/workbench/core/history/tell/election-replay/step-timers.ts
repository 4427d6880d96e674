/**
 * The election timers of a step. A ring refills only with a step that shows why. Until then it stands
 * still: the call may be a lost leader's last, or the member's vote may be told in a later step.
 */
import { type ClusterNode, isIsolated, statusOf } from "#viewer/core/cluster/index.ts";
import type { KnownTimer, ShownTimers } from "#viewer/core/picture/overlays/index.ts";
import type { ReplayStep } from "./replay.ts";
import { JITTER } from "./timer-step.ts";

export function timersOfStep(
  steps: readonly ReplayStep[],
  index: number,
  source: ShownTimers,
): ShownTimers {
  return {
    hasRings: source.hasRings,
    isWaiting: (cluster) => source.isWaiting(cluster),
    heartbeatAt: (...asked) => source.heartbeatAt(...asked),
    timerAt({ uuid }) {
      let raced: ReplayStep | undefined;
      let timer: KnownTimer | undefined;
      let share = Infinity;

      for (const [n, step] of steps.slice(0, index + 1).entries()) {
        if (showsRestart(uuid, steps[n - 1] ?? step, step)) share = Infinity;
        timer = findTimer(uuid, step, raced, source);
        if (step.race) raced = step;
        if (timer === undefined) continue;

        const at = step.picturedAt ?? step.at;
        timer = { ...timer, endsAt: Math.min(timer.endsAt, at + share * timer.timeoutMs) };
        share = (timer.endsAt - at) / timer.timeoutMs;
      }

      return timer;
    },
  };
}

/** A race before the step has shown when a timer really ends, and has given all rings one scale. */
function findTimer(
  member: string,
  step: ReplayStep,
  raced: ReplayStep | undefined,
  source: ShownTimers,
): KnownTimer | undefined {
  const timerIn = ({ cluster, at, picturedAt = at }: ReplayStep) => {
    const node = cluster.nodes.get(member);
    return node && source.timerAt(node, cluster, picturedAt);
  };

  const timer = timerIn(step);
  const known = raced?.race?.timers.get(member);
  if (!timer || !known || !raced?.race) return timer;

  const isRestarted = timer.endsAt > (timerIn(raced)?.endsAt ?? 0) + timer.timeoutMs * JITTER;
  const { at, race } = raced;
  return isRestarted
    ? timer
    : { reportedAt: at, timeoutMs: race.longestMs, endsAt: at + known.leftMs };
}

/** Whether the member changes in the step, grants its vote, or has a leader whose calls it takes. */
function showsRestart(member: string, before: ReplayStep, step: ReplayStep): boolean {
  const [was, node] = [before, step].map(({ cluster }) => cluster.nodes.get(member));
  if (!was || !node || statusOf(was) !== statusOf(node) || was.raft?.term !== node.raft?.term) {
    return true;
  }

  const isItsLeader = (other: ClusterNode): boolean =>
    statusOf(other) === "leader" &&
    other.raft?.term === node.raft?.term &&
    isIsolated(other) === isIsolated(node);

  return (
    step.messages.some(({ source, vote }) => source === member && vote === "granted") ||
    [...step.cluster.nodes.values()].some(isItsLeader)
  );
}
