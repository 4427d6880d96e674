/**
 * Decides from the leader's calls and a member's replies whether that member answers. A scan takes
 * three steps: `updateTimestamps` records what is new, `answerStateOf` names the member's state, and
 * `judgementOf` turns that state into a finding or a doubt. Only the first step changes anything.
 */
import { type ClusterNode, isUnreachable } from "#viewer/core/cluster/index.ts";
import {
  type LeaderTerm,
  type MessageTime,
  REPLICATION_TIMEOUT_MS,
  elapsed,
} from "../../../stream/failure-detector/index.ts";
import {
  IN_FLIGHT_MS,
  LATE_REPORT_MS,
  habitsOf,
  originTraits,
  REACTION_MS,
} from "#viewer/core/protocol/index.ts";
import { isOutOfReach } from "../../../stream/partitions/index.ts";
import {
  type Judgement,
  type ReplicationFinding,
  type Scan,
  PROVEN,
  RESUME_MS,
  UNCHECKED,
  newestOf,
  silenceOf,
} from "./judgement.ts";

/**
 * A reply usually comes within this time. It is also all the time that a member gets if the
 * leader's exporter reports it as out of reach.
 */
const USUAL_REPLY_MS = 2_000;

type AnswerState =
  /** The stream would not show the member's replies. */
  | "unobservable"
  /** The leader has met a higher term and stopped calling, so there is nothing to answer. */
  | "leader-refused"
  /** The member has just come back, and the leader has not called it again yet. */
  | "awaiting-call"
  /** The member's first answer is late, but not late enough to count as a failure. */
  | "awaiting-answer"
  /** The member has failed to answer. */
  | "silent"
  /** The member has answered, or no answer is due yet. */
  | "answering";

/** What is remembered of a member's presence: since when it could answer, and when it failed to. */
export interface MemberTimestamps {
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

/** How much of the leader's calls the stream shows. */
export interface CallCoverage {
  /** Since when the stream has shown all of the leader's calls; absent if it may show only some. */
  readonly seenSince?: MessageTime;
  /**
   * A member whose last answer is before this instant has missed enough rounds to count as silent.
   */
  readonly dueAt: number;
}

/** The member to judge, and what this scan knows about its leader and the stream. */
interface Subject {
  readonly node: ClusterNode;
  readonly member: MemberTimestamps;
  readonly scan: Scan;
  readonly led: LeaderTerm;
  readonly coverage: CallCoverage;
  /** Whether the stream reports replies at all. */
  readonly areReported: boolean;
}

interface ContactTimes {
  /** When the leader last called the member; -Infinity if no call was seen. */
  readonly calledAt: number;
  /** When the member last answered this leader. */
  readonly answered: MessageTime | undefined;
  /** When we began to watch this leader or this member, whichever is later. */
  readonly begin: MessageTime;
  /** When the member's silence began, if it is silent: at its last answer, or when watching began. */
  readonly quietSince: MessageTime;
  /** Since when the leader has been waiting for an answer. */
  readonly asked: MessageTime;
}

/** Records the newest calls in the member's timestamps, and returns the times to judge it by. */
export function updateTimestamps(subject: Subject): ContactTimes {
  const { node, member, scan, led, areReported } = subject;
  const { seenSince } = subject.coverage;
  const log = scan.ledger.logOf(node.uuid);
  const { calls = [], answered: replied } = led.exchanges.get(node.uuid) ?? {};

  // Growth of the member's log in this term counts as an answer: only the leader can cause it.
  const grew = log.grew?.term === led.term ? log.grew.time : undefined;
  const answered = replied === undefined ? grew : newestOf(replied, grew);

  // Without reported replies, assume that the member follows unless it is in a later term.
  if (!areReported && (node.raft?.term ?? 0) <= led.term) member.followed = scan.now;
  const followed = areReported ? undefined : member.followed;
  const calledAt = calls.at(-1) ?? -Infinity;
  if (member.isBack && calledAt > member.since.at) member.recalled ??= scan.now;

  const begin = newestOf(scan.since, member.since);
  const quietSince = newestOf(begin, answered, followed, seenSince);

  // Where only some calls show, the time in which nobody was called doesn't count.
  if (led.called && (member.asked?.at ?? -Infinity) <= quietSince.at) member.asked = led.called;
  const asked = newestOf(quietSince, seenSince ? member.recalled : member.asked);
  return { calledAt, answered, begin, quietSince, asked };
}

export function answerStateOf(subject: Subject, times: ContactTimes): AnswerState {
  if (!wouldShowReplies(subject)) return "unobservable";
  if (deposerOf(subject) !== undefined) return "leader-refused";
  // A member that came back in a later term can only refuse this leader, so don't wait for it.
  if (isBackInLaterTerm(subject, times)) return "silent";
  if (awaitsCall(subject, times)) return "awaiting-call";
  if (staysSilent(subject, times) || isOverdue(subject, times)) return "silent";
  if (!subject.areReported) return "unobservable";
  return isFirstAnswerLate(subject, times) ? "awaiting-answer" : "answering";
}

export function judgementOf(state: AnswerState, subject: Subject, times: ContactTimes): Judgement {
  const { node } = subject;
  if (state === "silent") return { finding: silenceFinding(subject, times) };
  if (state === "awaiting-call") return { doubt: { reason: "uncalled", member: node.uuid } };
  if (state === "awaiting-answer") return { doubt: { reason: "unanswered", member: node.uuid } };
  const deposer = state === "leader-refused" ? deposerOf(subject) : undefined;
  if (deposer !== undefined) return { doubt: { reason: "later term", member: deposer } };
  return state === "answering" ? PROVEN : UNCHECKED;
}

/**
 * Whether the stream would show the member's replies. Seeing no call to the member doesn't settle
 * that: pfsd reports calls where they arrive, so an unanswered one may never show.
 */
function wouldShowReplies({ node, scan, led }: Subject): boolean {
  const { calls = [], answered } = led.exchanges.get(node.uuid) ?? {};
  if (calls.length > 0 || answered !== undefined) return true;
  if (node.role === "unknown" || isUnreachable(node)) return false;
  const isInOtherTerm = (node.raft?.term || led.term) !== led.term;
  return isInOtherTerm || originTraits(scan.cluster.origin).includesPeerReports;
}

/** The member whose higher term has made the leader stop calling, if there is one. */
function deposerOf(subject: Subject): string | undefined {
  const { refusal, called, challenge } = subject.led;
  if (refusal !== undefined && (called?.at ?? 0) - refusal.at < USUAL_REPLY_MS / 2) {
    return refusal.member;
  }
  return hasYielded(subject) ? challenge?.member : undefined;
}

/**
 * Whether the leader has answered a candidate of a later term, and called nobody since. The stream
 * may lack the refusal itself. A deaf member asks for votes too, but then the calls go on.
 */
function hasYielded({ member, scan: { cluster, now }, led }: Subject): boolean {
  const { challenge, called } = led;
  if (challenge === undefined || called === undefined) return false;
  const term = cluster.nodes.get(challenge.member)?.raft?.term ?? 0;
  if (term <= led.term || elapsed(challenge.time, now) >= REACTION_MS) return false;
  // A member that came back just then has had no call to answer.
  if (member.isBack && elapsed(member.since, challenge.time) < USUAL_REPLY_MS) return true;
  // Calls that ended well before are the cause of the candidacy, and not its effect.
  return elapsed(called, challenge.time) < USUAL_REPLY_MS && elapsed(called, now) >= USUAL_REPLY_MS;
}

function isBackInLaterTerm(subject: Subject, times: ContactTimes): boolean {
  const { node, member, led, coverage } = subject;
  if (coverage.seenSince === undefined || !member.isBack) return false;
  return !hasAnswered(subject, times) && (node.raft?.term ?? 0) > led.term;
}

function awaitsCall(
  { member, scan, coverage }: Subject,
  { calledAt, answered }: ContactTimes,
): boolean {
  if (!member.isBack || member.recalled) return false;

  // A leader that was elected while the member was down may never have been seen to call it.
  const isUncalled = coverage.seenSince !== undefined && calledAt === -Infinity && !answered;
  const isPending = isUncalled || calledAt > (answered?.at ?? -Infinity);
  return isPending && elapsed(member.since, scan.now) < RESUME_MS;
}

/** A silent member stays silent until it answers, even if its exporter is in reach again. */
function staysSilent(subject: Subject, times: ContactTimes): boolean {
  const { member, scan, led, coverage, areReported } = subject;
  if (coverage.seenSince === undefined || !areReported || member.silentIn !== led) return false;
  return wasSilent(subject, times) && (member.silent?.at ?? 0) >= scan.since.at;
}

function isOverdue({ node, scan, led, coverage }: Subject, times: ContactTimes): boolean {
  const { answered, asked, quietSince } = times;
  if (quietSince.at >= coverage.dueAt) return false;
  return isOutOfReach(scan.cluster.origin, led.leader, node.uuid)
    ? elapsed(newestOf(answered ?? asked, coverage.seenSince), scan.now) >= USUAL_REPLY_MS
    : elapsed(asked, scan.now) >= REPLICATION_TIMEOUT_MS;
}

function isFirstAnswerLate(subject: Subject, times: ContactTimes): boolean {
  const { member, scan, coverage } = subject;
  const isExpected = coverage.seenSince !== undefined || times.calledAt >= times.begin.at;
  if (!isExpected || hasAnswered(subject, times)) return false;
  return (
    member.isBack || wasSilent(subject, times) || elapsed(times.begin, scan.now) >= USUAL_REPLY_MS
  );
}

/** Whether the member has answered in this leader's term, and since it last came back. */
function hasAnswered({ member, led }: Subject, { answered }: ContactTimes): boolean {
  return (answered?.at ?? -Infinity) >= Math.max(led.since.at, member.since.at);
}

/** Whether an earlier scan found the member silent, and it has not answered since. */
function wasSilent({ member }: Subject, { answered }: ContactTimes): boolean {
  return (member.silent?.at ?? -Infinity) > (answered?.at ?? -Infinity);
}

function silenceFinding(subject: Subject, times: ContactTimes): ReplicationFinding {
  const { node, member, scan, led, areReported } = subject;
  const { quietSince, answered } = times;

  // The start of the silence is exact only if it is something that we saw happen. Otherwise it is
  // just when we began to watch this leader or this member.
  const sawElection = scan.leader.changedAt !== undefined && !scan.leader.isFirstSight;
  const isExact =
    quietSince === answered ||
    (quietSince === member.followed && !areReported) ||
    (quietSince === member.since && member.isBack && !member.wasUnreachable) ||
    (quietSince === scan.since && sawElection);

  const lastSign = node.isExporter ? scan.now.at : scan.contacts.of(node.uuid)?.sentAt;
  const silence = silenceOf(node.uuid, led.leader, quietSince.at, isExact, lastSign);
  return isUnreached(subject, times, lastSign) ? { ...silence, isUnreached: true } : silence;
}

/** Whether the member runs, and would have reported a call that had arrived in its silence. */
function isUnreached(
  { node, scan, led }: Subject,
  { quietSince }: ContactTimes,
  lastSign = -Infinity,
): boolean {
  const { reportsSince } = scan.ledger.logOf(node.uuid);
  if (!habitsOf(scan.cluster.origin).reportsArrivals || reportsSince === undefined) return false;

  // The reports of a frozen member pass for current, but only for a moment.
  const began = quietSince.at + IN_FLIGHT_MS;
  const runs = lastSign > began || elapsed(quietSince, scan.now) >= REPLICATION_TIMEOUT_MS;

  const { calls = [] } = led.exchanges.get(node.uuid) ?? {};
  return runs && reportsSince.at <= began && !hasMissedCall(calls, began, scan);
}

/** Whether a call came after `began`. The answer to a first one may be reported a moment after it. */
export function hasMissedCall(calls: readonly number[], began: number, { now }: Scan): boolean {
  const [first = Infinity, ...later] = calls.filter((at) => at > began);
  return first < now.at - LATE_REPORT_MS || later.length > 1;
}
