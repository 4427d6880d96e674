/**
 * The fourth question of the health rule: can a write get into the leader's log at all? If not,
 * nothing waits there and heartbeats go on, so only an exporter's own checks show it.
 *
 * For example, a's disk hangs, and its exporter reports a growing `raft.stalledMs`. That is a doubt
 * at first, and after 5 s the finding "no-commit". If a commits while that time grows, its check
 * waits for something else, and proves nothing until it starts anew.
 */
import { changeBy } from "../../../problems/index.ts";
import { type ClusterNode, isTakingPart } from "#viewer/core/cluster/index.ts";
import {
  type MessageTime,
  REPLICATION_TIMEOUT_MS,
  elapsed,
} from "../../../stream/failure-detector/index.ts";
import {
  type EventMessage,
  type NodeReport,
  type RaftFacts,
  STAGGER_MS,
  habitsOf,
  isLeaderKind,
  parseNodeState,
} from "#viewer/core/protocol/index.ts";
import { FINDING_DEFAULTS } from "./findings.ts";
import { type Judgement, type Scan, PROVEN } from "./judgement.ts";

/** A run of calls from one member to another, without a long pause. */
interface Calls {
  readonly first: MessageTime;
  readonly last: MessageTime;
}

export class WritePath {
  /** The facts of each member's newest report. A node keeps older ones while it is out of sight. */
  readonly #facts = new Map<string, RaftFacts>();
  /** The members that have committed since their `stalledMs` began to grow. */
  readonly #committing = new Set<string>();
  /** The members that are listed as unreachable, with their calls since then, by receiver. */
  readonly #unreachable = new Map<string, Map<string, Calls>>();

  forget(): void {
    this.#facts.clear();
    this.#committing.clear();
    for (const calls of this.#unreachable.values()) calls.clear();
  }

  remove(uuid: string): void {
    this.#facts.delete(uuid);
    this.#committing.delete(uuid);
    this.#unreachable.delete(uuid);
  }

  onReport({ uuid, state, raft }: NodeReport): void {
    if (raft !== undefined && (raft.stalledMs ?? raft.leaderUnreachableMs) !== undefined) {
      this.#noteCommits(uuid, raft);
      this.#facts.set(uuid, raft);
    } else if (raft !== undefined || state !== undefined) {
      this.#facts.delete(uuid);
    }

    if (state === undefined) return;
    if (!parseNodeState(state).flags.includes("unreachable")) {
      this.#unreachable.delete(uuid);
    } else if (!this.#unreachable.has(uuid)) {
      this.#unreachable.set(uuid, new Map());
    }
  }

  onSent({ source, target, details, outcome = "delivered" }: EventMessage, now: MessageTime): void {
    const calls = this.#unreachable.get(source);
    if (calls === undefined || outcome !== "delivered" || !isLeaderKind(details)) return;

    const before = calls.get(target);
    calls.set(target, { first: before && goOn(before, now) ? before.first : now, last: now });
  }

  /** Judges whether the leader takes work. */
  judgeLeader({ leader, now }: Scan): Judgement {
    const stalledMs = this.#facts.get(leader.uuid)?.stalledMs ?? 0;
    if (stalledMs <= 0 || this.#committing.has(leader.uuid)) return PROVEN;
    if (stalledMs < REPLICATION_TIMEOUT_MS) {
      return { doubt: { reason: "stalled", member: leader.uuid } };
    }

    const from = now.at - stalledMs;
    const about = { members: [], others: [leader.uuid], from, began: changeBy(from) };
    return { finding: { kind: "no-commit", ...FINDING_DEFAULTS, detail: "stalled", ...about } };
  }

  /** Judges whether a follower can hand its writes to the leader. */
  judgeFollower(node: ClusterNode, scan: Scan): Judgement {
    const { leader, now } = scan;
    // What it says of the leader of another term is no news of this one.
    const term = node.raft?.term;
    const isOtherTerm = term !== undefined && term !== (leader.raft?.term ?? term);
    if (node === leader || isOtherTerm || isTakingPart(node) !== "yes") return PROVEN;

    const reportedMs = this.#facts.get(node.uuid)?.leaderUnreachableMs ?? 0;
    const failedMs = Math.max(reportedMs, this.#heardWhileUnreachableMs(node, scan));
    if (failedMs <= 0) return PROVEN;
    if (failedMs < REPLICATION_TIMEOUT_MS) {
      return { doubt: { reason: "cannot forward", member: node.uuid } };
    }

    const from = now.at - failedMs;
    const about = { members: [node.uuid], others: [leader.uuid], from, began: changeBy(from) };
    return { finding: { kind: "cannot-forward", ...FINDING_DEFAULTS, ...about } };
  }

  #noteCommits(uuid: string, { stalledMs = 0, commitIndex = 0 }: RaftFacts): void {
    const before = this.#facts.get(uuid);
    const stalledBefore = before?.stalledMs ?? 0;
    const isSameStall = before !== undefined && stalledBefore > 0 && stalledMs >= stalledBefore;
    if (!isSameStall) {
      this.#committing.delete(uuid);
    } else if (commitIndex > (before.commitIndex ?? commitIndex)) {
      this.#committing.add(uuid);
    }
  }

  /**
   * For how long the watched member has heard a leader that its exporter lists as unreachable.
   * Where reports take the same way as writes, that shows the same as a failing check.
   */
  #heardWhileUnreachableMs(node: ClusterNode, { cluster, leader, now }: Scan): number {
    if (!node.isExporter || !habitsOf(cluster.origin).reportsLikeWrites) return 0;
    const calls = this.#unreachable.get(leader.uuid)?.get(node.uuid);
    return calls && goOn(calls, now) ? elapsed(calls.first, calls.last) : 0;
  }
}

function goOn({ last }: Calls, now: MessageTime): boolean {
  return elapsed(last, now) < STAGGER_MS;
}
