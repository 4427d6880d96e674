/**
 * Summarises the messages sent up to an instant: how each edge was used, the rare events, votes and
 * losses, and the timetable of the packets. While time runs forwards, each record is read once.
 * A record that waits for an election or a write counts from the instant at which it is drawn.
 */
import { type Instant, instant } from "../../base/index.ts";
import {
  electionKindOf,
  isHeartbeat,
  readsAsReply,
  requestKindOf,
  usualKindOf,
  withoutUnread,
} from "../../protocol/index.ts";
import { NO_EDGE, isLostAt, RECORD, type EventLog, VOTE } from "../../event-log/index.ts";
import { EVENT_MS, EdgeLog, GONE_MS, RECENT_MS } from "./edge-log.ts";
import { Endings } from "./endings.ts";
import { FailingEdges } from "./failing-edges.ts";
import { LastCalls } from "./last-calls.ts";
import { Sightings } from "./sightings.ts";
import { Takeovers } from "./takeovers.ts";
import { type Plans, type RecordPlan, Timetable, flightMsOf, isFloodAt } from "./timetable.ts";

/**
 * A kind of message is rare if it appeared at most this often within `RECENT_MS`. Rare events get a
 * label, and their packets are always drawn.
 */
const RARE_COUNT = 3;
/**
 * A round is a broadcast or the answers to one, and counts as one appearance of its kind. It has up
 * to `messages` messages within `ms`.
 */
const ROUND = { messages: 14, ms: 1_000 };
/** The most records that are read in one call. */
const READ_AT_ONCE = 50_000;
/** The most events in each list; the oldest are dropped. */
const MOST = { rare: 32, votes: 32, lost: 200 };

export interface SentEvent {
  readonly seq: number;
  readonly edge: number;
  readonly kind: number;
  readonly at: number;
}

/** A record that has been read, but is not drawn yet. */
interface WaitingRecord extends RecordPlan {
  readonly seq: number;
  readonly isRare: boolean;
}

interface KindLog {
  readonly isHidden: boolean;
  readonly isReply: boolean;
  /** It belongs to an election, as a leader's order to begin one does too. */
  readonly isOfElection: boolean;
  /** It asks for a vote, or answers such a request. */
  readonly isVote: boolean;
  /** It is an `append-entries`, or the reply to one. */
  readonly isOfEntries: boolean;
  /** It is a heartbeat, or carries entries. */
  readonly isCall: boolean;
  readonly canBeRare: boolean;
  /** A ring buffer of the instants at which this kind last appeared. */
  readonly times: number[];
  /** The edges that this kind's latest round has used. */
  readonly round: number[];
  count: number;
  isRare: boolean;
}

/** Whose edges get arrows: those of all nodes, of the node with this id, or with -1 of none. */
type Focus = number | "all";

export class RecentTraffic {
  readonly eventLog: EventLog;
  readonly sightings = new Sightings();
  timetable = new Timetable();
  lastCalls = new LastCalls();
  endings = new Endings();
  takeovers = new Takeovers();
  edges = new Map<number, EdgeLog>();
  /** These three lists are ordered oldest first. */
  rare: SentEvent[] = [];
  votes: SentEvent[] = [];
  lost: SentEvent[] = [];
  /** The kind of the last packet that set out as a step of an election or a write. */
  lastStepKind: number | undefined;
  #kinds: (KindLog | undefined)[] = [];
  #failing = new FailingEdges();
  #waiting: WaitingRecord[] = [];
  #plans: Plans | undefined;
  #jumps: number | undefined;
  #end = 0;
  #cuts = -1;
  #hidden: ReadonlySet<string> = new Set();
  #focus: Focus = "all";

  constructor(eventLog: EventLog) {
    this.eventLog = eventLog;
  }

  /** When the next record that waits is drawn. */
  get nextAt(): number {
    return this.#waiting[0]?.shownAt ?? Infinity;
  }

  /** Reads the event log up to `at`, and returns true if anything may have changed. */
  update(at: Instant, hidden: ReadonlySet<string>, focus: Focus, plans?: Plans): boolean {
    const { eventLog } = this;
    const end = eventLog.seqAt(instant(at + 0.001));
    const first = Math.max(eventLog.first, end - READ_AT_ONCE);
    const hasSamePlans = this.#plans === plans && this.#jumps === plans?.jumps;
    const isSame =
      hasSamePlans &&
      this.#cuts === eventLog.cuts &&
      this.#hidden === hidden &&
      this.#focus === focus;
    if (isSame && end === this.#end && at < this.nextAt) return false;

    if (!isSame || end < this.#end || this.#end < first) {
      this.#cuts = eventLog.cuts;
      this.#hidden = hidden;
      this.#focus = focus;
      this.#plans = plans;
      this.#jumps = plans?.jumps;
      this.#waiting = [];
      this.#kinds = [];
      this.rare = [];
      this.votes = [];
      this.lost = [];
      this.timetable = new Timetable();
      this.lastCalls = new LastCalls();
      this.endings = new Endings();
      this.takeovers = new Takeovers();
      this.edges = new Map();
      this.#failing = new FailingEdges();
      this.sightings.forget();

      // Start at a rounded instant, so that seeking to nearby instants gives the same timetable.
      const lastAt = eventLog.columns.at[eventLog.indexOf(end - 1)] ?? 0;
      const since = Math.floor((lastAt - GONE_MS) / RECENT_MS - 1) * RECENT_MS;
      this.#end = Math.max(first, eventLog.seqAt(instant(since)));
    }

    this.#read(end);
    this.#showWaiting(at);
    for (const list of ["rare", "votes", "lost"] as const) {
      this[list].splice(0, this[list].length - MOST[list]);
    }

    return true;
  }

  readonly isReply = (kind: number): boolean => this.#kinds[kind]?.isReply === true;
  readonly isVote = (kind: number): boolean => this.#kinds[kind]?.isVote === true;

  /** Whether the record is drawn as a step of an election or a write. */
  isStep(seq: number): boolean {
    return this.#plans?.planOf(seq)?.isStep === true;
  }

  #read(end: number): void {
    const { columns } = this.eventLog;
    const mask = columns.at.length - 1;
    for (let seq = this.#end; seq < end; seq++) {
      const index = seq & mask;
      const edge = columns.edge[index] ?? NO_EDGE;
      const at = columns.at[index] ?? 0;
      const plan = this.#plans?.planOf(seq);
      if (at >= this.nextAt) this.#showWaiting(at);
      if (columns.record[index] === RECORD.note) this.#readNote(seq, at, plan);
      if (edge === NO_EDGE || columns.record[index] !== RECORD.event) continue;

      const kind = columns.kind[index] ?? 0;
      this.#kinds[kind] ??= this.#open(kind);
      const log = this.#kinds[kind];
      if (log.isHidden) {
        // The legend lists a hidden kind too, struck through, as a reminder that it is hidden.
        this.#noteSighting(seq, index, at, false);
        continue;
      }

      if (log.canBeRare && this.#beginsRound(log, edge, at)) this.#count(log, kind, at);
      const isLost = isLostAt(columns, index);
      if (isLost) this.#failing.noteLoss(this.eventLog, seq, edge, at);
      const isInDoubt = !isLost && this.#failing.noteSent(edge, at);

      // On a failing edge, a message reported as sent gets no packet, since it probably failed too.
      // Votes and rare events are drawn anyway: one may be the first to get through.
      if (isInDoubt && !log.isRare && !log.isOfElection) {
        if (log.isCall) this.lastCalls.onCall(columns.source[index] ?? 0, at);
        this.timetable.skip(seq);
        continue;
      }

      if (plan !== undefined) {
        this.timetable.addPlanned(columns, seq, plan);
        // Each step gets its label, however often its kind has come, and the replies beside it don't.
        this.#wait({ ...plan, seq, isRare: plan.isStep ?? (log.isRare && !log.isReply) });
        continue;
      }

      if (!isFloodAt(this.eventLog, seq)) {
        this.timetable.add(columns, seq, log.isReply, log.isRare || log.isOfElection);
      }
      this.#showEvent(seq, log, at, log.isRare);
    }

    this.#end = end;
  }

  #readNote(seq: number, at: number, plan: RecordPlan | undefined): void {
    if (plan === undefined) {
      this.#showNote(seq, at);
    } else {
      this.#wait({ ...plan, seq, isRare: false });
    }
  }

  /** Keeps the waiting records in the order in which they are drawn. */
  #wait(record: WaitingRecord): void {
    const last = this.#waiting.findLastIndex(({ shownAt }) => shownAt <= record.shownAt);
    this.#waiting.splice(last + 1, 0, record);
  }

  #showWaiting(until: number): void {
    const { columns } = this.eventLog;
    const count = this.#waiting.findLastIndex(({ shownAt }) => shownAt <= until) + 1;

    for (const { seq, shownAt, isRare } of this.#waiting.splice(0, count)) {
      const index = this.eventLog.indexOf(seq);
      const log = this.#kinds[columns.kind[index] ?? 0];
      if (columns.record[index] === RECORD.note) {
        this.#showNote(seq, shownAt);
      } else if (log !== undefined) {
        this.#showEvent(seq, log, shownAt, isRare);
      }
    }
  }

  #showEvent(seq: number, log: KindLog, shownAt: number, isRare: boolean): void {
    const { columns } = this.eventLog;
    const index = seq & (columns.at.length - 1);
    const at = columns.at[index] ?? 0;
    const edge = columns.edge[index] ?? NO_EDGE;
    const kind = columns.kind[index] ?? 0;
    const isLost = isLostAt(columns, index);

    if (log.isCall) this.lastCalls.onCall(columns.source[index] ?? 0, shownAt);
    if (this.isStep(seq)) this.#noteStep(log, index, shownAt);
    this.#noteSighting(seq, index, shownAt, isLost);
    this.#noteTakeover(log, seq, edge, at, shownAt > at);
    if (isRare) this.rare.push({ seq, edge, kind, at });
    if (log.isOfElection) this.votes.push({ seq, edge, kind, at });
    if (isLost) this.lost.push({ seq, edge, kind, at });

    const focus = this.#focus;
    if (focus !== "all" && columns.source[index] !== focus && columns.target[index] !== focus) {
      return;
    }

    let used = this.edges.get(edge);
    if (used === undefined) {
      used = new EdgeLog();
      this.edges.set(edge, used);
    }

    if (shownAt > at) {
      used.addLate(seq, shownAt);
    } else {
      used.add(seq);
    }
  }

  #noteStep({ isVote, isReply }: KindLog, index: number, shownAt: number): void {
    const { source, target, kind } = this.eventLog.columns;
    this.lastStepKind = kind[index];
    if (!isVote) return;

    if (isReply) {
      this.endings.onVote(target[index] ?? 0, shownAt);
    } else {
      this.endings.onRequest(source[index] ?? 0, shownAt);
    }
  }

  #showNote(seq: number, shownAt: number): void {
    this.lastCalls.onNote(this.eventLog, seq, shownAt);
    this.endings.onNote(this.eventLog, seq, shownAt);
  }

  /**
   * Entries take over the arrow of a vote, if their packet is drawn. A heartbeat does only if it
   * `hasWaited`. Otherwise it follows a win at once, and would leave no time to read the votes. A
   * granted vote takes over from its sender's own request, whose campaign is over.
   */
  #noteTakeover(log: KindLog, seq: number, edge: number, at: number, hasWaited: boolean): void {
    const isGrant =
      log.isVote && this.eventLog.columns.vote[this.eventLog.indexOf(seq)] === VOTE.granted;
    const mayTakeOver = log.isOfEntries || (hasWaited && log.isCall) || isGrant;
    const isTakeover = mayTakeOver && this.timetable.waitMs(seq) < Infinity;

    if (isTakeover) this.takeovers.onTakeover(edge, seq, at);
    if (log.isVote) this.takeovers.onVote(edge, at + EVENT_MS);
  }

  /** Notes what a record's packet looks like, and when the timetable lets it land. */
  #noteSighting(seq: number, index: number, at: number, isLost: boolean): void {
    const { timetable, sightings } = this;
    const { columns } = this.eventLog;
    const { kind, vote, latency } = columns;
    const flightMs = timetable.flightMs(seq) ?? flightMsOf(latency[index] ?? 0);
    const landsAt = (columns.at[index] ?? 0) + timetable.waitMs(seq) + flightMs;

    // The timetable has skipped this packet.
    if (landsAt === Infinity) return;
    if (vote[index] === VOTE.none) {
      sightings.note("kind", kind[index] ?? 0, at, landsAt);
    } else {
      sightings.note("vote", vote[index] ?? 0, at, landsAt);
    }

    if (isLost) sightings.note("lost", 0, at, landsAt);
  }

  /**
   * Whether a message begins a new round of its kind, rather than continuing the last. A round has
   * one sender or one receiver, and uses each edge once.
   */
  #beginsRound({ round, times, count }: KindLog, edge: number, at: number): boolean {
    const { source, target } = this.eventLog.traffic.edges;
    const first = round[0];

    const goesOn =
      first !== undefined &&
      (source[first] === source[edge] || target[first] === target[edge]) &&
      at - (times[(count - 1) % RARE_COUNT] ?? 0) < ROUND.ms &&
      !round.includes(edge);

    // Once a round is full, each further message counts by itself. So a large broadcast is not
    // rare, and its arrows don't hide the cluster.
    if (goesOn && round.length === ROUND.messages) return true;
    if (!goesOn) round.length = 0;
    round.push(edge);
    return !goesOn;
  }

  #count(log: KindLog, kind: number, at: number): void {
    const slot = log.count % RARE_COUNT;
    log.count += 1;
    const isRare = at - (log.times[slot] ?? -Infinity) >= RECENT_MS;
    if (log.isRare && !isRare) {
      this.rare = this.rare.slice(-MOST.rare).filter((event) => event.kind !== kind);
    }
    log.times[slot] = at;
    log.isRare = isRare;
  }

  #open(kind: number): KindLog {
    const text = this.eventLog.kinds.textOf(kind);
    const election = electionKindOf(text);

    return {
      isHidden: this.#hidden.has(text),
      isReply: readsAsReply(text),
      isOfElection: election !== undefined,
      isVote: election === "request" || election === "reply",
      isOfEntries: requestKindOf(usualKindOf(withoutUnread(text)) ?? "") === "append-entries",
      isCall: isHeartbeat(text) && !readsAsReply(text),
      canBeRare: !isHeartbeat(text),
      times: [],
      round: [],
      count: 0,
      isRare: false,
    };
  }
}
