/** The first question of the health rule: does each member answer the leader? */
import { entryOf } from "../../base/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  isTakingPart,
  isUnreachable,
  majorityOf,
} from "../../stream/cluster/index.ts";
import {
  type LeaderTerm,
  type Replies,
  REPLICATION_TIMEOUT_MS,
  UNANSWERED_ROUNDS,
  elapsed,
} from "../../stream/observer/index.ts";
import { originTraits } from "../../stream/protocol/index.ts";
import { isOutOfReach, isReachFinal } from "../../stream/splits/index.ts";
import {
  type Attendance,
  type CallCoverage,
  answerStateOf,
  judgementOf,
  updateAttendance,
} from "./answer-state.ts";
import { FINDING_DEFAULTS } from "./findings.ts";
import {
  type Judgement,
  type Scan,
  type ReplicationFinding,
  PROVEN,
  UNCHECKED,
} from "./judgement.ts";
import { judgeByReach, judgeByWitness, judgeNamedLeader } from "./witnessed-answers.ts";

export class Answers {
  readonly #replies: Replies;
  readonly #members = new Map<string, Attendance>();

  constructor(replies: Replies) {
    this.#replies = replies;
  }

  forget(): void {
    this.#members.clear();
  }

  onChange({ before, after }: ClusterChange): void {
    if (before === undefined) return;
    if (after === undefined) {
      this.#members.delete(before.uuid);
      return;
    }
    const hasStarted = before.isInactive && !after.isInactive;
    // A member whose role we inferred has not come back when it loses that role again.
    if (!hasStarted && (isTakingPart(after) !== "yes" || isTakingPart(before) === "yes")) return;
    const isBack = isTakingPart(before) === "no" || isUnreachable(before);
    const wasBack = this.#members.get(before.uuid)?.isBack === true;
    this.#members.set(before.uuid, {
      since: this.#replies.now,
      isBack: isBack || wasBack,
      wasUnreachable: isUnreachable(before),
    });
  }

  attendanceOf({ uuid }: ClusterNode): Attendance {
    return entryOf(this.#members, uuid, () => ({ since: this.#replies.now, isBack: false }));
  }

  /**
   * Judges whether the leader really leads, if it reports nothing itself. The other members go on
   * naming a leader for some time after it has stepped down, so it takes a recent reply or commit
   * to confirm it.
   */
  judgeLeader(scan: Scan): Judgement {
    const { cluster, ledger, leader, since, now, witness } = scan;
    if (witness !== undefined) return judgeNamedLeader(witness, scan);
    if (cluster.origin?.witnesses?.heard.includes(leader.uuid)) return PROVEN;
    const { reportsSince } = ledger.logOf(leader.uuid);
    const { oldest, newest } = ledger.commits;
    const hasWitnesses = this.#replies.areReported || newest !== undefined;
    const othersReport = [...cluster.nodes.keys()].some((uuid) => ledger.logOf(uuid).reportsSince);
    if (reportsSince !== undefined || !othersReport || !hasWitnesses) return PROVEN;
    const answered = this.#replies.terms.get(leader.uuid)?.answered;
    const committed = newest !== oldest && (newest?.time.at ?? 0) > since.at ? newest : undefined;
    const isConfirmed = [answered, committed?.time].some(
      (time) => time !== undefined && elapsed(time, now) < REPLICATION_TIMEOUT_MS,
    );
    return isConfirmed ? PROVEN : { doubt: { reason: "hearsay", member: leader.uuid } };
  }

  /** Returns the function that judges each member at this scan. */
  judgeMembers(scan: Scan): (node: ClusterNode) => Judgement {
    const { includesPeerReports } = originTraits(scan.cluster.origin);
    const isJudged = this.#replies.areReported || includesPeerReports;
    const led = isJudged ? this.#replies.terms.get(scan.leader.uuid) : undefined;
    const { witness, cluster } = scan;
    if (witness || cluster.origin?.witnesses || (led === undefined && isReachFinal(cluster)))
      return (node) => this.#judgeWitnessed(node, scan, led);
    if (led === undefined) return () => UNCHECKED;
    // An exporter that collects its peers' reports gets the leader's calls along with the leader's
    // reports. So the calls are known to be complete only while those reports keep coming.
    const seenSince = includesPeerReports && scan.ledger.logOf(led.leader).reportsSince;
    if (seenSince) return (node) => this.#judge(node, scan, led, { seenSince, dueAt: Infinity });
    const rounds = [...led.exchanges.values()].map(
      ({ calls }) => calls.at(-UNANSWERED_ROUNDS) ?? 0,
    );
    const dueAt = Math.max(0, ...rounds);
    return (node) => this.#judge(node, scan, led, { dueAt });
  }

  #judgeWitnessed(node: ClusterNode, scan: Scan, led: LeaderTerm | undefined): Judgement {
    const { witness, now, cluster, leader } = scan;
    // Only with witnesses have the replies already been weighed against the exporters' word.
    const isWeighed = (witness ?? cluster.origin?.witnesses) !== undefined;
    if (!isWeighed && this.#replies.hasJustAnswered(node.uuid, leader.uuid, now)) return PROVEN;
    const judgement = witness
      ? judgeByWitness(node.uuid, witness, scan)
      : judgeByReach(node.uuid, scan);
    if (judgement.finding !== undefined) this.attendanceOf(node).silent = now;
    const answered = led?.exchanges.get(node.uuid)?.answered;
    const hasReplied = answered !== undefined && elapsed(answered, now) < REPLICATION_TIMEOUT_MS;
    return judgement.isUnchecked && hasReplied ? PROVEN : judgement;
  }

  #judge(node: ClusterNode, scan: Scan, led: LeaderTerm, coverage: CallCoverage): Judgement {
    const member = this.attendanceOf(node);
    const subject = { node, member, scan, led, coverage, areReported: this.#replies.areReported };
    const times = updateAttendance(subject);
    const state = answerStateOf(subject, times);
    if (state === "silent") {
      member.silent = scan.now;
      member.silentIn = led;
    }
    return judgementOf(state, subject, times);
  }
}

/**
 * Returns a finding if too few voters answer the leader. `silences` are the findings about the
 * voters that don't answer.
 */
export function lostMajority(
  silences: readonly ReplicationFinding[],
  { cluster: { counts, nodes, origin }, leader, now }: Scan,
): ReplicationFinding | undefined {
  if (silences.length === 0) return undefined;
  const missed = [...nodes.values()].filter(
    ({ uuid, absence }) => absence !== undefined && isOutOfReach(origin, leader.uuid, uuid),
  );
  const answering = counts.voters - counts.down - missed.length - silences.length;
  if (counts.listed === 0 || answering >= majorityOf(counts)) return undefined;
  const last = silences.reduce((a, b) => (b.from > a.from ? b : a));
  return {
    ...FINDING_DEFAULTS,
    kind: "no-majority",
    effect: "no-writes",
    detail: "unanswered",
    members: [],
    others: [leader.uuid],
    ...(counts.down + missed.length > 0
      ? { from: now.at }
      : { from: last.from, began: last.began }),
  };
}
