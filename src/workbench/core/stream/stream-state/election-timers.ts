/**
 * Keeps what is known of the members' election timers, so that it can be read at any instant. It is
 * not part of the cluster's state, because every heartbeat restarts a timer: the whole page would be
 * drawn again each time.
 *
 * | the source gives             | known is                                        |
 * | ---------------------------- | ----------------------------------------------- |
 * | each timer                   | when it runs out                                |
 * | the range of timeouts        | how soon and how late a follower's may run out  |
 * | only regular heartbeats      | for how long none to a follower has been seen   |
 */
import { type Instant, firstIndexWhere } from "#viewer/core/base/index.ts";
import {
  type ClusterNode,
  type KnownNodes,
  isLeading,
  isLearner,
  isOutOfOrder,
  statusOf,
} from "#viewer/core/cluster/index.ts";
import {
  type EventMessage,
  type Message,
  type NodeReport,
  habitsOf,
  isReply,
  originTraits,
  parseNodeState,
  requestKindOf,
  timeoutRangeOf,
  usualKindOf,
  followsLeader,
} from "#viewer/core/protocol/index.ts";
import type {
  KnownTimer,
  LastHeartbeat,
  ShownTimers,
} from "#viewer/core/picture/overlays/index.ts";
import { HeartbeatRecords } from "./heartbeat-records.ts";
import { type DatedRecord, MemberRecords } from "./member-records.ts";
import type { StreamState } from "./stream-state.ts";
import { TimerRestarts } from "./timer-restarts.ts";

/** Timers are drawn in clusters of up to 15 nodes, so the calls of larger ones are not read. */
const NODES_LIMIT = 15;
/** Restarts that come closer than this share of the timeout are thinned out. */
const GRAIN = 1 / 12;
/**
 * A follower that gets no heartbeat for this long would have stood for election. If it hasn't, its
 * heartbeats are just not reported.
 */
const LONGEST_OVERDUE_MS = 30_000;
const TIMER_REQUESTS = new Set(["heartbeat", "append-entries", "install-snapshot", "request-vote"]);
const KINDS_LIMIT = { count: 1_000, length: 100 };
const GAPS_LIMIT = 16_384;

export class ElectionTimers implements ShownTimers {
  hasRings = false;
  /** Whether some timers are known only by their range. */
  hasRanges = false;
  /** Whether the source has nothing to send while nobody leads. */
  #needsLeader = false;
  readonly #reported = new MemberRecords<KnownTimer>();
  readonly #bounded = new MemberRecords<KnownTimer>();
  readonly #heartbeats = new HeartbeatRecords();
  readonly #restarts = new TimerRestarts();
  /** The instants before which calls may be missing, in order. */
  readonly #gaps: Instant[] = [];
  /** For each `details`, the protocol's name if it is a call that matters here, or its reply. */
  readonly #kinds = new Map<string, string | null>();

  /** Takes in a message that the stream state has applied. */
  add(message: Message, at: Instant, streamState: Pick<StreamState, "known" | "pace">): void {
    const { known } = streamState;
    if (message.type !== "event") {
      this.#needsLeader = streamState.pace.comesFromLeader(known.origin);
    }
    if (message.type === "event") {
      return this.#addEvent(message, at, known, streamState.pace.isRegular);
    }

    const reports = message.type === "state" ? message.nodes : [message.node];
    for (const report of reports) this.#addReport(report, at, known);
  }

  /** Notes that calls before this instant may be missing. */
  noteGap(at: Instant): void {
    this.#gaps.push(at);
    if (this.#gaps.length > GAPS_LIMIT) this.#gaps.splice(0, GAPS_LIMIT / 2);
  }

  /** Drops all that came after the instant. */
  cut(at: Instant): void {
    for (const records of [this.#reported, this.#bounded, this.#heartbeats]) records.cut(at);
    this.#gaps.length = this.#gaps.findLastIndex((gap) => gap <= at) + 1;
  }

  /** Whether the stream's silence is no loss, since it has reported an outage and waits for its end. */
  isWaiting({ counts }: KnownNodes): boolean {
    return this.#needsLeader && isOutOfOrder(counts);
  }

  /** The member's timer as last known at the instant, unless its role has changed since. */
  timerAt(node: ClusterNode, cluster: KnownNodes, at: number): KnownTimer | undefined {
    const reported = this.#reported.lastAt(node.uuid, at);
    if (reported !== undefined) return isOutdated(reported, node) ? undefined : reported;

    const timer = this.#bounded.lastAt(node.uuid, at);
    if (timer?.bound === undefined) return undefined;

    // A candidate that has lost may follow the winner without changing its role.
    const isLeftOver =
      habitsOf(cluster.origin).staysCandidate &&
      statusOf(node) === "candidate" &&
      node.raft?.term === timer.term;
    if (!followsLeader(statusOf(node)) && !isLeftOver) return undefined;
    return this.#isLastCall(timer, timer.bound.restart.caller, node, cluster, at)
      ? timer
      : undefined;
  }

  /** The last heartbeat to a follower whose timer is not known, if the next is expected. */
  heartbeatAt(node: ClusterNode, cluster: KnownNodes, at: number): LastHeartbeat | undefined {
    const last = this.#heartbeats.lastAt(node.uuid, at);
    if (last === undefined || this.#reported.lastAt(node.uuid, at) !== undefined) return undefined;

    const expectedUntil = last.reportedAt + LONGEST_OVERDUE_MS;
    if (!followsLeader(statusOf(node)) || Math.max(at, last.overdueAt) >= expectedUntil) {
      return undefined;
    }
    if (!this.#isLastCall(last, last.caller, node, cluster, at)) return undefined;

    // A successor's calls may be out of the source's sight.
    const hasSuccessor = [...cluster.nodes.values()].some(
      (other) => isLeading(other) && other.uuid !== last.caller,
    );
    return hasSuccessor ? undefined : last;
  }

  /** Whether the member votes, has kept its role since this call, and a later one would show. */
  #isLastCall(
    record: DatedRecord,
    caller: string,
    node: ClusterNode,
    cluster: KnownNodes,
    at: number,
  ): boolean {
    if (isLearner(node) || isOutdated(record, node)) return false;

    const gaps = this.#gaps;
    const gap = gaps[firstIndexWhere(0, gaps.length, (n) => (gaps[n] ?? 0) > record.reportedAt)];
    return (gap ?? Infinity) > at && areCallsReported(node, cluster.nodes.get(caller), cluster);
  }

  #addReport({ uuid, state, raft, electionTimer }: NodeReport, at: Instant, known: KnownNodes) {
    const { showsRealCalls, includesPeerReports } = originTraits(known.origin);
    const habits = habitsOf(known.origin);
    if (electionTimer !== undefined) {
      const { timeoutMs, leftMs } = electionTimer;
      this.#reported.add(uuid, { reportedAt: at, timeoutMs, endsAt: at + leftMs });
    } else if (showsRealCalls && this.#reported.byMember.size === 0) {
      this.hasRanges ||= timeoutRangeOf(raft, habits) !== undefined;
    }
    this.hasRings ||= this.hasRanges || electionTimer !== undefined;

    // A leader that is known only from its followers doesn't report the calls that it sends.
    const isSecondHand = includesPeerReports && raft === undefined && !habits.reportsArrivals;
    if (isSecondHand && parseNodeState(state ?? "").role === "leader") this.noteGap(at);
  }

  #addEvent(event: EventMessage, at: Instant, known: KnownNodes, isRegular: boolean): void {
    const { nodes, origin } = known;
    if (nodes.size > NODES_LIMIT || origin?.abridged || !originTraits(origin).showsRealCalls) {
      return;
    }
    const kind = this.#kindOf(event.details);
    if (kind === null || (event.outcome ?? "delivered") !== "delivered") return;

    const isAnswer = isReply(kind);
    if (isAnswer && !this.hasRanges) return;
    const member = nodes.get(isAnswer ? event.source : event.target);
    if (member === undefined) return;

    const range = timeoutRangeOf(member.raft, habitsOf(origin));
    if (range === undefined) {
      if (!isAnswer && kind !== "request-vote") this.#heartbeats.addCall(event, at, isRegular);
      return;
    }

    const restart = this.#restarts.read(event, kind, at, known);
    if (restart === undefined) return;
    const { minMs, maxMs } = range;
    const timer = {
      reportedAt: at,
      timeoutMs: maxMs,
      endsAt: restart.at + maxMs,
      term: member.raft?.term,
    };
    this.#bounded.add(member.uuid, { ...timer, bound: { minMs, restart } }, maxMs * GRAIN);
  }

  #kindOf(details: string): string | null {
    if (details.length > KINDS_LIMIT.length) return null;
    const known = this.#kinds.get(details);
    if (known !== undefined) return known;

    const usual = usualKindOf(details) ?? "";
    const kind = TIMER_REQUESTS.has(requestKindOf(usual)) ? usual : null;
    if (this.#kinds.size >= KINDS_LIMIT.count) this.#kinds.clear();
    this.#kinds.set(details, kind);
    return kind;
  }
}

function isOutdated({ reportedAt }: DatedRecord, { isStale, changedAt }: ClusterNode): boolean {
  return isStale || reportedAt < (changedAt ?? -Infinity);
}

/** Daemons' own views have only the calls that those daemons get, or send while they lead. */
function areCallsReported(
  node: ClusterNode,
  caller: ClusterNode | undefined,
  { nodes, origin }: KnownNodes,
): boolean {
  const viewer = [...nodes.values()].find(({ inferred }) => inferred.view?.isOwn);
  const witnesses = origin?.witnesses?.own ?? (viewer && [viewer.uuid]);
  if (witnesses === undefined || witnesses.includes(node.uuid)) return true;
  return caller !== undefined && isLeading(caller) && witnesses.includes(caller.uuid);
}
