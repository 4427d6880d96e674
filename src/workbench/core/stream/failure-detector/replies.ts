/**
 * Tracks who answers each leader. Replies count for more than a reported `state`: a member that
 * answers is up, and a leader that gets answers leads, even if the exporter can't reach them
 * itself.
 *
 * For example, c's exporter dies, so c is reported as `unreachable`, but its `heartbeat-reply`
 * still reaches the leader. `interpret` then inserts a `nodechange` that shows c as a follower. If
 * the replies stop for 5 s, it inserts another, which restores the reported state.
 *
 * Only the protocol's kinds of call are recognised here, in any spelling; `FailureDetector` also
 * learns other names.
 *
 * Unlike `contact-table.ts`, this counts by term. A reply with a higher term is contact there, but a
 * refusal here. And a leadership is kept here while its leader is reported without a role.
 */
import { type Instant, START } from "#viewer/core/base/index.ts";
import {
  type InterpretedChange,
  type KnownNodes,
  JUDGED_NODES_LIMIT,
} from "#viewer/core/cluster/index.ts";
import {
  type EventMessage,
  type Message,
  type NodeReport,
  type NodeState,
  type Origin,
  originTraits,
  parseNodeState,
  IN_FLIGHT_MS,
  SKEW_MS,
  usualKindOf,
  withoutUnread,
} from "#viewer/core/protocol/index.ts";
import { SteadyClock } from "./steady-clock.ts";

/** When a message arrived, and the source's own time of it, without its clock's steps back. */
export interface MessageTime {
  readonly at: Instant;
  readonly ts: number | undefined;
  /** It may have come this early, and waited for a reader that stalled. */
  readonly earliest?: Instant;
}

/**
 * The time between two messages, by our clock or the source's, whichever shows less. Ours alone
 * would mislead if this process is slow, or a recording is played slowly. The time for which the
 * later message may have waited doesn't count.
 */
export function elapsed(from: MessageTime, to: MessageTime): number {
  const bySource = (to.ts ?? Infinity) - (from.ts ?? -Infinity);
  const unstalled = Math.max(0, (to.earliest ?? to.at) - from.at);
  return Math.min(to.at - from.at, unstalled, bySource);
}

/** What a member and a leader have exchanged in one term. */
interface Exchange {
  /** When the last rounds of calls were sent, oldest first. */
  readonly calls: Instant[];
  answered?: MessageTime;
}

export interface LeaderTerm {
  readonly leader: string;
  readonly term: number;
  readonly since: MessageTime;
  /** By the member's uuid. */
  readonly exchanges: Map<string, Exchange>;
  /** The newest call to any member. */
  called?: MessageTime;
  /** The newest answer of any member. */
  answered?: MessageTime | undefined;
  /** The first answer with a higher term. */
  refusal?: { readonly member: string; readonly at: Instant };
  /** The first candidate that the leader has answered, unless its calls have gone on since. */
  challenge?: { readonly member: string; readonly time: MessageTime } | undefined;
}

/** A member for which the source reports no role. */
interface Unreported {
  readonly text: string;
  readonly state: NodeState;
  readonly since: MessageTime;
  /**
   * Set while the member is shown with a role that was inferred from replies in this leader's term.
   */
  inferredFrom?: LeaderTerm | undefined;
}

/** How long a reply, an entry or a commit may take before that is a problem. */
export const REPLICATION_TIMEOUT_MS = 5_000;
/**
 * With an exporter that shows only some calls, a member is called silent only after this many
 * rounds of calls without a reply.
 */
export const UNANSWERED_ROUNDS = 3;
/**
 * A reply younger than this shows that a member runs, although it was just reported unreachable.
 * Our exporter reports that after 2 s of silence, so the reply came during the silence.
 */
export const FRESH_REPLY_MS = 1_200;
/** Among events, what is inferred is reviewed only this often. */
export const REVIEW_MS = 100;

const CALLS = ["heartbeat", "append-entries", "install-snapshot"];
const IS_REPLY: ReadonlyMap<string, boolean> = new Map([
  ...CALLS.map((kind) => [kind, false] as const),
  ...CALLS.map((kind) => [`${kind}-reply`, true] as const),
]);
const NONE: readonly Message[] = [];

export class Replies {
  /** The current term of each leader, by its uuid. During a partition there may be two leaders. */
  readonly terms = new Map<string, LeaderTerm>();
  /** Whether the stream has shown any reply. Some exporters report only requests. */
  areReported = false;
  /** Whether the stream has given the term of a member that is not `current`. */
  hasPeerTerms = false;
  /** The time of the newest message. */
  now: MessageTime = { at: START, ts: undefined };
  readonly #clock = new SteadyClock();
  readonly #unreported = new Map<string, Unreported>();
  /** The nodes that are reported as leaders without a term. */
  readonly #termless = new Set<string>();
  #origin: Origin | undefined;
  #showsCalls = true;
  #reviewedAt = START;

  /** Call this for a new connection. */
  reset(): void {
    this.terms.clear();
    this.#unreported.clear();
    this.#termless.clear();
    this.areReported = false;
    this.hasPeerTerms = false;
  }

  /**
   * Returns the messages to apply: first the changes of role inferred from replies, and then the
   * message itself, perhaps amended.
   */
  interpret(message: Message, at: Instant, cluster: KnownNodes, earliest = at): readonly Message[] {
    this.now = { at, ts: this.#clock.read(message.ts, at), earliest };
    const origin = (message.type === "state" && message.origin) || cluster.origin;
    if (origin !== this.#origin) {
      this.#origin = origin;
      this.#showsCalls = originTraits(origin).showsRealCalls;
    }

    if (!this.#showsCalls || cluster.nodes.size > JUDGED_NODES_LIMIT) return [message];

    if (message.type === "event") {
      const shown = this.#onEvent(message, cluster);
      const expired = at - this.#reviewedAt < REVIEW_MS ? NONE : this.#expire();
      return shown.length + expired.length === 0 ? [message] : [...shown, ...expired, message];
    }

    let amended = message;
    if (message.type === "state") {
      const listed = new Set(message.nodes.map(({ uuid }) => uuid));
      for (const uuid of message.partial || listed.size === 0 ? [] : cluster.nodes.keys()) {
        if (!listed.has(uuid)) this.#forget(uuid);
      }
      amended = { ...message, nodes: message.nodes.map((node) => this.#onReport(node, cluster)) };
    } else if (message.action === "delete") {
      this.#forget(message.node.uuid);
    } else {
      const node = this.#onReport(message.node, cluster);
      if (node !== message.node) amended = { ...message, node };
    }

    return [...this.#expire(), amended];
  }

  #forget(uuid: string): void {
    this.terms.delete(uuid);
    this.#unreported.delete(uuid);
    this.#termless.delete(uuid);
    for (const { exchanges } of this.terms.values()) exchanges.delete(uuid);
  }

  /** Notes who leads and who has no role. Returns the report, with a role if replies prove one. */
  #onReport(report: NodeReport, { nodes }: KnownNodes): NodeReport {
    const { uuid, state: text, raft } = report;
    if (text === undefined) return report;

    const state = parseNodeState(text);
    this.hasPeerTerms ||= !state.isExporter && raft?.term !== undefined;
    const hasOtherRole = state.role !== undefined && state.role !== "leader";
    if (state.isInactive || hasOtherRole) this.terms.delete(uuid);

    const leads = state.role === "leader" && !state.isInactive;
    if (leads && raft?.term === undefined) {
      this.#termless.add(uuid);
    } else {
      this.#termless.delete(uuid);
    }

    if (state.role !== undefined && !state.isInactive) {
      this.#unreported.delete(uuid);
      if (state.role === "leader" && raft?.term !== undefined) this.#noteTerm(uuid, raft.term);
      return report;
    }

    let member = this.#unreported.get(uuid);
    if (member?.text !== text) {
      // A recent reply counts only if no node has a newer term: a fast cluster replaces a frozen
      // leader while the last replies to it are still recent.
      const isRecent = (each: LeaderTerm): boolean =>
        this.#ageOfAnswer(each, uuid) < FRESH_REPLY_MS &&
        [...nodes.values()].every((node) => (node.raft?.term ?? 0) <= each.term);
      const mayRun = originTraits(this.#origin).includesPeerReports && !state.isInactive;
      const inferredFrom = mayRun ? [...this.terms.values()].find(isRecent) : undefined;
      member = { text, state, since: this.now, inferredFrom };
      this.#unreported.set(uuid, member);
    }

    return member.inferredFrom
      ? { ...report, ...inferredReport(uuid, member, member.inferredFrom) }
      : report;
  }

  /** Notes a call or a reply. Returns the roles that a reply proves for members that have none. */
  #onEvent(event: EventMessage, { nodes }: KnownNodes): readonly Message[] {
    const { source, target, details, payload, outcome = "delivered" } = event;
    const isDelivered = outcome === "delivered";
    // A known leader's call expects a reply, whatever else its details say.
    const kind = usualKindOf(this.terms.has(source) ? withoutUnread(details) : details);
    if (kind === "request-vote-reply" && isDelivered) this.#noteChallenge(source, target);

    const isReply = IS_REPLY.get(kind ?? "");
    if (isReply === undefined) return NONE;

    this.areReported ||= isReply;
    const mayHaveLeader = this.terms.size + this.#unreported.size + this.#termless.size > 0;
    if (!mayHaveLeader) return NONE;

    const sentTerm = payload?.["term"];
    const term = typeof sentTerm === "number" ? sentTerm : undefined;
    if (isReply) return nodes.has(source) ? this.#onReply(target, source, term, isDelivered) : NONE;

    const leadership = this.#leadershipOfCaller(source, term);
    if (leadership !== undefined && nodes.has(target)) this.#onCall(leadership, target);
    return NONE;
  }

  /** A node has answered a candidate's request for its vote. If it leads, that is a challenge. */
  #noteChallenge(voter: string, candidate: string): void {
    const leadership = this.terms.get(voter);
    if (leadership !== undefined) leadership.challenge ??= { member: candidate, time: this.now };
  }

  /** If a leader's own reports have no term, it is taken from its calls. */
  #leadershipOfCaller(leader: string, term: number | undefined): LeaderTerm | undefined {
    const hasNoRole = this.#unreported.size > 0 && this.#unreported.has(leader);
    const revealsTerm = term !== undefined && (hasNoRole || this.#termless.has(leader));
    return revealsTerm ? this.#noteTerm(leader, term) : this.terms.get(leader);
  }

  #onCall(leadership: LeaderTerm, member: string): void {
    leadership.called = this.now;

    // A leader that goes on calling has not stepped down for the candidate that it answered.
    if (leadership.challenge && elapsed(leadership.challenge.time, this.now) >= IN_FLIGHT_MS) {
      leadership.challenge = undefined;
    }

    const { calls } = ensureExchange(leadership, member);
    calls.push(this.now.at);
    if (calls.length > UNANSWERED_ROUNDS) calls.shift();
  }

  /** Notes a member's reply to a leader, and returns the roles that it proves. */
  #onReply(
    leader: string,
    member: string,
    term: number | undefined,
    isDelivered: boolean,
  ): readonly Message[] {
    const leadership = this.terms.get(leader);
    if (leadership === undefined) return NONE;
    const exchange = ensureExchange(leadership, member);
    if (!isDelivered) return NONE;

    const isRefusal = term !== undefined && term > leadership.term;
    if (isRefusal) {
      leadership.answered = undefined;
      leadership.refusal ??= { member, at: this.now.at };
      return NONE;
    }

    leadership.answered = this.now;
    exchange.answered = this.now;
    if (this.#unreported.size === 0 || this.#isReplaced(leadership)) return NONE;

    return this.#inferRoles(leadership, member);
  }

  /** A reply shows that both ends run. Returns a role for each end for which none is reported. */
  #inferRoles(leadership: LeaderTerm, member: string): readonly Message[] {
    const { leader } = leadership;
    return [leader, member].flatMap((uuid) => {
      const silent = this.#unreported.get(uuid);
      if (silent === undefined || silent.inferredFrom === leadership) return [];

      const { isInactive, flags } = silent.state;
      if (isInactive && elapsed(silent.since, this.now) < SKEW_MS) return [];
      if (flags.includes("isolated")) return [];

      // Wait before showing a new leader: the old one may have answered it, and not yet have
      // reported that it stepped down.
      if (uuid === leader && elapsed(leadership.since, this.now) < IN_FLIGHT_MS) return [];
      silent.inferredFrom = leadership;
      return inferred(inferredReport(uuid, silent, leadership));
    });
  }

  /** Begins a new leadership if the term is newer than the known one. Returns the current one. */
  #noteTerm(leader: string, term: number): LeaderTerm {
    let leadership = this.terms.get(leader);
    if (leadership === undefined || term > leadership.term) {
      leadership = { leader, term, since: this.now, exchanges: new Map() };
      this.terms.set(leader, leadership);
    }
    return leadership;
  }

  #ageOfAnswer(leadership: LeaderTerm, uuid: string): number {
    const answered =
      uuid === leadership.leader ? leadership.answered : leadership.exchanges.get(uuid)?.answered;
    return answered === undefined ? Infinity : elapsed(answered, this.now);
  }

  #isReplaced(leadership: LeaderTerm): boolean {
    if (this.terms.get(leadership.leader) !== leadership) return true;
    for (const { term } of this.terms.values()) if (term > leadership.term) return true;
    return false;
  }

  /**
   * Restores the reported state of members whose role was inferred from replies that have now
   * stopped.
   */
  #expire(): readonly Message[] {
    this.#reviewedAt = this.now.at;
    if (this.#unreported.size === 0) return NONE;

    const changes: Message[] = [];
    for (const [uuid, member] of this.#unreported) {
      const { inferredFrom, state, text } = member;
      if (inferredFrom === undefined) continue;

      const quietMs = this.#ageOfAnswer(inferredFrom, uuid);
      if (quietMs < REPLICATION_TIMEOUT_MS && !this.#isReplaced(inferredFrom)) continue;

      member.inferredFrom = undefined;
      // From an exporter without peer reports, `unknown` means “no news” and would keep the
      // inferred role. Use `unasked` instead, which clears it.
      const keepsRole = state.isUnknown && !originTraits(this.#origin).includesPeerReports;
      const node = { uuid, state: keepsRole ? withFlags("unasked", state) : text };
      changes.push(inferred(node, quietMs < Infinity ? Math.max(0, quietMs) : 0));
    }

    return changes;
  }
}

function ensureExchange({ exchanges }: LeaderTerm, member: string): Exchange {
  let exchange = exchanges.get(member);
  if (exchange === undefined) {
    exchange = { calls: [] };
    exchanges.set(member, exchange);
  }
  return exchange;
}

function inferredReport(uuid: string, { state }: Unreported, leadership: LeaderTerm): NodeReport {
  const role = uuid === leadership.leader ? "leader" : "follower";
  return { uuid, state: withFlags(role, state), raft: { term: leadership.term } };
}

function withFlags(word: string, { isExporter, flags }: NodeState): string {
  return `${isExporter ? "current|" : ""}${word}${flags.includes("learner") ? "|learner" : ""}`;
}

function inferred(node: NodeReport, quietMs = 0): InterpretedChange {
  return { type: "nodechange", action: "update", node, isInferred: true, quietMs };
}
