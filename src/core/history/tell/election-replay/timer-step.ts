/**
 * Gives the election timer that runs out a step of its own, just before the first candidacy that it
 * causes. Where members have rings, so does the timer of a candidate that wins when it stands again.
 *
 * A candidacy alone doesn't prove a timeout, since a leader may have handed over. So the follower
 * must have gone without a heartbeat for as long as its range says or, without a range, until one
 * was overdue.
 */
import { type Instant, duration, formatDuration, instant } from "../../../base/index.ts";
import { type Cluster, type ClusterNode, statusOf } from "../../../stream/cluster/index.ts";
import type { ElectionTimers } from "../../../stream/observer/index.ts";
import { electionKindOf } from "../../../stream/protocol/index.ts";
import type { NameOfUuid } from "../../detect/incidents/index.ts";
import type { ElectionReplay, ReplayStep } from "./replay.ts";

/** Two reports may be delayed so differently, as a share of the longest timeout. */
const JITTER = 0.05;

export function withTimerStep(
  replay: ElectionReplay,
  timers: ElectionTimers,
  nameOf: NameOfUuid,
): ElectionReplay {
  const { steps, span } = replay;
  if (span.lost?.transferredTo !== undefined || steps.some(isHandover)) return replay;

  const describeFirst: TimeoutWording = (node, { cluster, at }) => {
    const explanation = explainTimeout(node, cluster, at, timers, nameOf);
    const headline = `${nameOf(node.uuid)}’s election timer runs out.`;
    return explanation === undefined ? undefined : { headline, explanation };
  };

  const wonTerm = steps.at(-1)?.cluster.nodes.get(span.winner ?? "")?.raft?.term;
  const describeRetry: TimeoutWording = ({ uuid, role, raft }, { next }) => {
    const { term } = next.cluster.nodes.get(uuid)?.raft ?? {};
    const isNextTerm = term === wonTerm && term === (raft?.term ?? NaN) + 1;
    if (uuid !== span.winner || role !== "candidate" || !isNextTerm) return undefined;

    const headline = `${nameOf(uuid)}’s election timer runs out again.`;
    return { headline, explanation: "In a new term, everyone has a new vote." };
  };

  const withFirst = insertStep(replay, describeFirst, nameOf);
  return timers.hasRanges ? insertStep(withFirst, describeRetry, nameOf) : withFirst;
}

/** Words the timeout of a member that stands in the step `next`, if it is the one to tell. */
type TimeoutWording = (
  node: ClusterNode,
  moment: { readonly cluster: Cluster; readonly at: Instant; readonly next: ReplayStep },
) => Pick<ReplayStep, "headline" | "explanation"> | undefined;

/** Inserts a step before the first folded step whose candidate's timeout has words. */
function insertStep(
  replay: ElectionReplay,
  describe: TimeoutWording,
  nameOf: NameOfUuid,
): ElectionReplay {
  const { steps, folded, sections, clusterBefore } = replay;
  for (const [place, phase] of folded.entries()) {
    const [first = phase] = phase.parts ?? [];
    const index = steps.indexOf(first);
    const before = folded[place - 1] ?? { cluster: clusterBefore, tallies: [] };
    const step = index >= 0 && createTimerStep(before, first, describe, nameOf);
    if (!step) continue;

    return {
      ...replay,
      steps: steps.toSpliced(index, 0, step),
      folded: folded.toSpliced(place, 0, step),
      sections: sections.map((each) => ({
        ...each,
        first: each.first + Number(each.first >= Math.max(1, index)),
      })),
    };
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

/** Says for how long the follower has waited; undefined if that doesn't prove a timeout. */
function explainTimeout(
  node: ClusterNode,
  cluster: Cluster,
  at: Instant,
  timers: ElectionTimers,
  nameOf: NameOfUuid,
): string | undefined {
  const since = (start: number): string =>
    formatDuration(duration(Math.round((at - start) / 100) * 100));
  const { bound, timeoutMs = 0 } = timers.timerAt(node, cluster, at) ?? {};
  if (bound === undefined) {
    const last = timers.heartbeatAt(node, cluster, at);
    if (last === undefined || at < last.overdueAt) return undefined;

    const unseen = `has been seen for ${since(last.reportedAt)}`;
    const caller = cluster.nodes.get(last.caller);
    return caller && statusOf(caller) === "leader"
      ? `No heartbeat to it from ${nameOf(caller.uuid)}, the leader, ${unseen}.`
      : `No heartbeat to it ${unseen}.`;
  }

  const { minMs, restart } = bound;
  const waitedMs = at - restart.at;
  const slackMs = timeoutMs * JITTER;
  if (waitedMs < minMs - slackMs || waitedMs > timeoutMs + slackMs) return undefined;

  const cause = restart.isVote ? "It voted" : "Its last heartbeat came";
  const range = `${minMs / 1_000} and ${timeoutMs / 1_000} s`;
  return `${cause} ${since(restart.at)} ago. Its timeout is random, between ${range}.`;
}
