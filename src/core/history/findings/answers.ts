/** The first question of the health rule: does each member answer the leader? */
import { entryOf } from "../../base/index.ts";
import { changeBy } from "../../problems/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  isTakingPart,
  isUnreachable,
  majorityOf,
} from "../../stream/cluster/index.ts";
import {
  type LeaderTerm,
  type MessageTime,
  type Replies,
  REPLICATION_TIMEOUT_MS,
  UNANSWERED_ROUNDS,
  elapsed,
} from "../../stream/observer/index.ts";
import { originTraits } from "../../stream/protocol/index.ts";
import { isOutOfReach, isReachFinal } from "../../stream/splits/index.ts";
import { FINDING_DEFAULTS } from "./findings.ts";
import {
  type Judgement,
  type Scan,
  type ReplicationFinding,
  PROVEN,
  RESUME_MS,
  UNCHECKED,
  newestOf,
  silenceOf,
} from "./judgement.ts";
import { judgeByReach, judgeByWitness, judgeNamedLeader } from "./witnessed-answers.ts";

/**
 * A reply usually comes within this time. It is also all the time that a member gets if the
 * leader's exporter reports it as out of reach.
 */
const PROMPT_MS = 2_000;

/** What is remembered of a member's presence: since when it could answer, and when it failed to. */
export interface Attendance {
  /** When it was first seen, or came back. */
  readonly since: MessageTime;
  /** The member was down or out of reach before `since`. */
  readonly isBack: boolean;
  /** Only the member's exporter was out of reach, so the member may have been running all along. */
  readonly wasUnreachable?: boolean;
  /** When it last failed to answer; it can't have caught up before that. */
  silent?: MessageTime;
  /** The leader and term that it failed to answer then. */
  silentIn?: LeaderTerm;
  /** When the leader was first seen to call it after it came back. */
  recalled?: MessageTime;
  /** When the leader was first seen to call anybody after this member's last answer. */
  asked?: MessageTime;
  /**
   * When the member was last seen in the leader's term or an earlier one. This stands in for an
   * answer while the stream has shown no replies.
   */
  followed?: MessageTime;
}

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

  #judge(node: ClusterNode, scan: Scan, led: LeaderTerm, { seenSince, dueAt }: View): Judgement {
    const { cluster, ledger, now } = scan;
    const member = this.attendanceOf(node);
    const log = ledger.logOf(node.uuid);
    const { calls = [], answered: replied } = led.exchanges.get(node.uuid) ?? {};
    // Growth of the member's log in this term counts as an answer: only the leader can cause it.
    const grew = log.grew?.term === led.term ? log.grew.time : undefined;
    const answered = replied === undefined ? grew : newestOf(replied, grew);
    // Without reported replies, assume that the member follows unless it is in a later term.
    const { areReported } = this.#replies;
    if (!areReported && (node.raft?.term ?? 0) <= led.term) member.followed = now;
    const followed = areReported ? undefined : member.followed;
    const calledAt = calls.at(-1) ?? -Infinity;
    if (member.isBack && calledAt > member.since.at) member.recalled ??= now;

    const begin = newestOf(scan.since, member.since);
    const hasAnswered = (answered?.at ?? -Infinity) >= Math.max(led.since.at, member.since.at);
    const last = newestOf(begin, answered, followed, seenSince);
    // Where only some calls show, the time in which nobody was called doesn't count.
    if (led.called && (member.asked?.at ?? -Infinity) <= last.at) member.asked = led.called;
    const asked = newestOf(last, seenSince ? member.recalled : member.asked);

    // Judge only a member whose replies the stream would show. Seeing no call to it doesn't settle
    // that: pfsd reports calls where they arrive, so an unanswered one may never show.
    const reports = node.role !== "unknown" && !isUnreachable(node);
    const isInOtherTerm = (node.raft?.term || led.term) !== led.term;
    const { includesPeerReports } = originTraits(cluster.origin);
    const wouldShow =
      calls.length > 0 ||
      replied !== undefined ||
      (reports && (includesPeerReports || isInOtherTerm));
    if (!wouldShow) return UNCHECKED;
    // Only who was asked can fail to answer, and a leader that has met a higher term stops calling.
    if (led.refusal !== undefined && (led.called?.at ?? 0) - led.refusal.at < PROMPT_MS / 2)
      return { doubt: { reason: "later term", member: led.refusal.member } };

    // A member that came back in a later term can only refuse this leader, so don't wait for it.
    const hasLeft =
      seenSince !== undefined && member.isBack && !hasAnswered && (node.raft?.term ?? 0) > led.term;
    const isPaused = member.isBack && !member.recalled && calledAt > (answered?.at ?? -Infinity);
    if (isPaused && !hasLeft && elapsed(member.since, now) < RESUME_MS)
      return { doubt: { reason: "uncalled", member: node.uuid } };
    const isOverdue = isOutOfReach(cluster.origin, led.leader, node.uuid)
      ? elapsed(newestOf(answered ?? asked, seenSince), now) >= PROMPT_MS
      : elapsed(asked, now) >= REPLICATION_TIMEOUT_MS;
    const wasSilent = (member.silent?.at ?? -Infinity) > (answered?.at ?? -Infinity);
    // A silent member stays silent until it answers, even if its exporter is in reach again.
    const staysSilent =
      seenSince !== undefined &&
      areReported &&
      wasSilent &&
      member.silentIn === led &&
      (member.silent?.at ?? 0) >= scan.since.at;
    if (staysSilent || hasLeft || (isOverdue && last.at < dueAt)) {
      member.silent = now;
      member.silentIn = led;
      const sign = node.isExporter ? now : log.sentAt;
      // The start of the silence is exact only if `last` is something that we saw happen. Otherwise
      // it is just when we began to watch this leader or this member.
      const sawElection = scan.leader.changedAt !== undefined && !scan.leader.isFirstSight;
      const isSeen =
        last === answered ||
        last === followed ||
        (last === member.since && member.isBack && !member.wasUnreachable) ||
        (last === scan.since && sawElection);
      const silence = silenceOf(node.uuid, led.leader, last.at, sign);
      return { finding: { ...silence, began: changeBy(last.at, isSeen) } };
    }
    if (!areReported) return UNCHECKED;
    const isExpected = seenSince !== undefined || calledAt >= begin.at;
    const isLate = member.isBack || wasSilent || elapsed(begin, now) >= PROMPT_MS;
    return !hasAnswered && isExpected && isLate
      ? { doubt: { reason: "unanswered", member: node.uuid } }
      : PROVEN;
  }
}

/** How much of the leader's calls the stream shows. */
interface View {
  /** Since when the stream has shown all of the leader's calls; absent if it may show only some. */
  readonly seenSince?: MessageTime;
  /**
   * A member whose last answer is before this instant has missed enough rounds to count as silent.
   */
  readonly dueAt: number;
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
