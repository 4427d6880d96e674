/**
 * The cut of an election's step. Such a step has its roles from the votes, in causal order and also
 * where no log is reported. So each member is placed where it had its drawn role and term.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { LATE_REPORT_MS } from "#viewer/core/protocol/index.ts";
import { type ReplicatedLogHistory, isOpeningNoOp } from "../../../stream/replicated-log/index.ts";
import type { ReplayStep } from "../election-replay/index.ts";
import { type ConsistentCut, type Position, justBefore } from "./consistent-cut.ts";
import type { SlideSource } from "./slide-source.ts";

export function cutOfElectionStep(step: ReplayStep, source: SlideSource): ConsistentCut {
  const { history, clusters } = source;
  const at = instantOfStep(step, history);
  const moment = history.momentAt(at);
  const reported = clusters.at(at).nodes;
  const positions = new Map<string, Position>();

  const from = instant(step.at - LATE_REPORT_MS);
  for (const evidence of history.evidenceBetween(from, instant(at + LATE_REPORT_MS))) {
    const { member, term, order } = evidence;
    const drawn = step.cluster.nodes.get(member)?.raft?.term;
    if (drawn === undefined || positions.has(member)) continue;

    if (order <= moment.order && term > drawn) {
      positions.set(member, justBefore(evidence));
    } else if (order > moment.order && term === drawn) {
      if ((reported.get(member)?.raft?.term ?? drawn) < drawn) positions.set(member, evidence);
    }
  }

  for (const { uuid, changedAt = at } of step.cluster.nodes.values()) {
    const isEarly = changedAt > (positions.get(uuid) ?? moment).at && changedAt > at;
    if (isEarly) positions.set(uuid, history.momentAt(changedAt));
  }

  return { moment, positions };
}

/** A win is drawn with the new leader's no-op entry, which may be reported a moment afterwards. */
export function instantOfStep(step: ReplayStep, history: ReplicatedLogHistory): Instant {
  const { at, shownUntil = at, changes, cluster } = step;
  const winner = changes.find(({ status }) => status === "leader")?.node;
  if (winner === undefined) return shownUntil;

  const later = instant(at + LATE_REPORT_MS);
  const logs = history.logsAt(later);
  const run = logs.members.get(winner)?.runs.at(-1);
  if (run === undefined || run.term !== cluster.nodes.get(winner)?.raft?.term) return at;

  const entry = { index: run.first, term: run.term };
  const sentAt = isOpeningNoOp(logs, entry) ? history.write(entry)?.sends[0]?.at : undefined;
  return sentAt !== undefined && sentAt > at && sentAt <= later ? sentAt : at;
}
