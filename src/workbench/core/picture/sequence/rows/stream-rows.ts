/**
 * Turns an event log into the rows of the sequence view, as the log grows. Each message and role
 * change gets its own row. Only routine traffic, such as heartbeats, shares a row with its repeats,
 * since it would push all else out of view.
 */
import { firstIndexWhere } from "#viewer/core/base/index.ts";
import { type ClusterChange, statusOf } from "#viewer/core/cluster/index.ts";
import {
  isReplyTo,
  usualKindOf,
  requestKindOf,
  followsLeader,
} from "#viewer/core/protocol/index.ts";
import {
  FAILURE_LOOKBACK,
  NO_EDGE,
  isLostAt,
  RECORD,
  type EventLog,
} from "#viewer/core/event-log/index.ts";
import { statusText } from "#viewer/core/picture/theme/index.ts";
import type { EventMatcher } from "../event-matcher.ts";
import { statusChangeText } from "../lane-words.ts";
import { PAUSE_MS, type SequenceRow, type RowLink, type RowMessages, areAnswered } from "./row.ts";
import { type KindTraffic, RoutineTraffic, isSteady, isTooFastToRead } from "./routine-traffic.ts";

/**
 * A row of routine traffic collects repeats for at least this long. After that, it ends when its
 * set of edges changes.
 */
const SHARED_MS = 10_000;
/** An edge counts as silent when it has been unused for so long. */
const SILENT_MS = 5_000;
const SILENCE_CHECK_MS = 1_000;
/**
 * Each sender of routine traffic has its own row until this many are open. Further senders share
 * one.
 */
const MOST_SHARED = 8;
const MOST_LINKS = 256;
/**
 * The limits for pairing a reply with its request. It may be reported up to `earlyMs` before the
 * request or `lateMs` after it, and up to `rows` rows away.
 */
const PAIRING = { earlyMs: 100, lateMs: 1_000, rows: 64 };
/** Rows are dropped from memory this many at a time, once there are four times as many. */
const PAGE = 4_000;

interface SharedRow {
  readonly row: SequenceRow;
  readonly messages: RowMessages;
  /** The number of messages on each edge, in the order of the links. */
  readonly edges: Map<number, number>;
  /** When each edge last carried a message, even one that failed and was taken out of the row. */
  readonly usedAt: Map<number, number>;
}

export class StreamRows {
  readonly rows: SequenceRow[] = [];
  /** How many rows have been dropped from the start of `rows`. */
  dropped = 0;
  readonly #eventLog: EventLog;
  readonly #matcher: EventMatcher;
  readonly #cuts: number;
  readonly #routine: RoutineTraffic;
  readonly #shared = new Map<number, SharedRow>();
  /**
   * A ring buffer with the row of each recent record, so that a message can be taken out of its row
   * if it is later reported as failed.
   */
  readonly #latest: (SharedRow | undefined)[] = [];
  #next: number;
  #lastAt: number | undefined;
  /** Rows before this instant may have been dropped to save memory. */
  #keptFrom = -Infinity;
  /** When the newest row of replies began. */
  #replyAt = -Infinity;
  #isBlind = false;
  /** The longest silence on an edge of the shared rows, and when it was measured. */
  #silence = { ms: 0, at: -Infinity };
  /** When `#joinReplies` next looks for rows of requests and replies to merge. */
  #joinAt = 0;

  constructor(eventLog: EventLog, matcher: EventMatcher) {
    this.#eventLog = eventLog;
    this.#matcher = matcher;
    this.#routine = new RoutineTraffic(eventLog, SHARED_MS);
    this.#cuts = eventLog.cuts;
    this.#next = eventLog.first;
  }

  /**
   * Whether this reader can show the instant with that matcher. If not, the caller must create a
   * new one.
   */
  serves(matcher: EventMatcher, at: number): boolean {
    return matcher === this.#matcher && this.#cuts === this.#eventLog.cuts && at >= this.#keptFrom;
  }

  /**
   * Reads new records into rows. If there are too many rows, those near the instant `around` are
   * kept.
   */
  read(around: number): void {
    const eventLog = this.#eventLog;
    const { rows } = this;
    const { columns, first, next, from } = eventLog;
    this.#matcher.update();

    for (this.#next = Math.max(this.#next, first); this.#next < next; this.#next++) {
      if (rows.length >= 4 * PAGE) {
        if ((rows[2 * PAGE]?.at ?? 0) > around) break;
        this.#drop(PAGE);
        this.#keptFrom = rows[PAGE / 2]?.at ?? 0;
      }

      const index = eventLog.indexOf(this.#next);
      const at = columns.at[index] ?? 0;
      this.#latest[this.#next % FAILURE_LOOKBACK] = undefined;

      if (columns.record[index] !== RECORD.event) {
        this.#readNote(at);
      } else if (columns.edge[index] !== NO_EDGE && this.#matcher.matches(index)) {
        this.#readEvent(index, at);
      }
    }

    const kept = rows.findIndex(({ last }) => last >= from);
    this.#drop(kept < 0 ? rows.length : kept);
  }

  /**
   * Returns a row for the pause since the last row, in whole seconds, or undefined if there is no
   * such pause yet.
   */
  pauseUntil(now: number): SequenceRow | undefined {
    const at = this.#lastAt;
    if (
      at === undefined ||
      this.#next < this.#eventLog.next ||
      now <= Math.max(this.#routine.due, this.#routine.steadyUntil)
    ) {
      return undefined;
    }

    const last = at + Math.floor((now - at) / 1_000) * 1_000;
    return last > at ? { at, last, isPause: true } : undefined;
  }

  #drop(count: number): void {
    const gone = new Set(this.rows.splice(0, count).flatMap((row) => [row, row.replies]));
    this.dropped += count;
    for (const [key, { row }] of this.#shared) if (gone.has(row)) this.#shared.delete(key);
  }

  /** Advances to `at`, and adds a row for the pause if more than `shortest` has passed. */
  #passTo(at: number, shortest = PAUSE_MS): void {
    if (this.#lastAt !== undefined && at - this.#lastAt > shortest) {
      this.rows.push({ at: this.#lastAt, last: at, isPause: true });
      this.#endShared();
    }
    this.#lastAt = at;
  }

  /** The shortest silence up to `at` that is a pause. None is, between two steady heartbeats. */
  #shortestPause(at: number): number {
    return at <= this.#routine.steadyUntil ? Infinity : PAUSE_MS;
  }

  /** Ends the rows of routine traffic. Answered heartbeats then need no row for their replies. */
  #endShared(): void {
    if (this.#shared.size === 0) return;
    this.#joinReplies([...this.#shared.values()].filter(hasEvenHeartbeats));
    this.#shared.clear();
  }

  #readNote(at: number): void {
    const note = this.#eventLog.noteAt(this.#next);
    this.#lastAt ??= at;

    if (note?.type === "connection") {
      const isBlind = note.state !== "open";
      if (isBlind !== this.#isBlind) this.#passTo(at, isBlind ? PAUSE_MS : 0);
      this.#isBlind = isBlind;
      return;
    }

    const changes = note?.type === "change" ? roleChanges(note.change) : undefined;
    const content = note?.type === "request" ? { request: note } : changes && { changes };
    if (content === undefined) return;

    this.#passTo(at, this.#shortestPause(at));
    this.#endShared();
    this.rows.push({ at, last: at, ...content });
  }

  #readEvent(index: number, at: number): void {
    const { kind, edge: edges, latency } = this.#eventLog.columns;
    const edge = edges[index] ?? 0;
    if (isLostAt(this.#eventLog.columns, index)) this.#withdrawSent(edge);
    const traffic = this.#routine.count(kind[index] ?? 0, at);
    const isBeat = traffic.isHeartbeat || isSteady(traffic, edge, at);

    // The late report of a failure is no new heartbeat, so it says nothing about their interval.
    const isLateReport = this.#eventLog.sentAs(this.#next) !== undefined;
    const shortest = this.#shortestPause(at);
    const isOnTime =
      isBeat && (isLateReport ? at <= this.#routine.due : this.#routine.noteBeat(edge, at));
    this.#passTo(at, isOnTime && this.#shared.size > 0 ? Infinity : shortest);

    if (!isBeat && !isTooFastToRead(traffic)) {
      this.#endShared();
      this.#addRow(traffic, edge);
      return;
    }

    const shared = this.#shared.get(this.#keyOf(index, traffic));
    const isRepeat = shared?.edges.has(edge) === true;
    if (shared === undefined || this.#hasEnded(shared, edge, at)) {
      if (shared !== undefined) this.#endShared();
      const added = this.#addRow(traffic, edge);
      if (added !== undefined) this.#shared.set(this.#keyOf(index, traffic), added);
      return;
    }

    shared.row.last = at;
    shared.messages.count += 1;
    shared.messages.latency += latency[index] ?? 0;
    if (!isRepeat && shared.edges.size >= MOST_LINKS) return;

    this.#latest[this.#next % FAILURE_LOOKBACK] = shared;
    shared.edges.set(edge, (shared.edges.get(edge) ?? 0) + 1);
    shared.usedAt.set(edge, at);
    if (!isRepeat) shared.messages.links.push(this.#link());
    if (at < this.#joinAt) return;

    this.#joinAt = at + SILENCE_CHECK_MS;
    this.#joinReplies(
      [...this.#shared.values()].filter(({ row }) => row.last - row.at >= SHARED_MS),
    );
  }

  /**
   * Shows routine requests and their replies in one row instead of two, if every node has answered.
   * Pass only rows to which no more arrows can be added: a later request might go unanswered.
   */
  #joinReplies(settled: readonly SharedRow[]): void {
    for (const { row, messages } of settled) {
      if (messages.isReply || row.replies !== undefined) continue;
      const replies = settled.find((other) => areAnswered(messages, other.messages))?.row;
      const index = replies === undefined ? -1 : this.rows.lastIndexOf(replies);
      if (replies === undefined || index < 0) continue;
      this.rows.splice(index, 1);
      row.replies = replies;
    }
  }

  /**
   * Whether a row of routine traffic must end before this message. After `SHARED_MS` it ends when a
   * new edge appears, or when one of the edges falls silent.
   */
  #hasEnded(shared: SharedRow, edge: number, at: number): boolean {
    if (at - shared.row.at < SHARED_MS) return false;
    if (isBurst(shared)) return true;
    if (!shared.usedAt.has(edge)) return shared.edges.size < MOST_LINKS;

    if (at - this.#silence.at >= SILENCE_CHECK_MS) {
      const steady = [...this.#shared.values()].filter((each) => !isBurst(each));
      const times = steady.map(({ usedAt }) => Math.min(...usedAt.values()));
      this.#silence = { ms: at - times.reduce((a, b) => Math.min(a, b)), at };
    }

    // A row of replies waits twice as long, so that the new rows begin with the next round of
    // requests.
    return this.#silence.ms > (shared.messages.isReply ? 2 : 1) * SILENT_MS;
  }

  /** Takes a message that turns out to have failed out of the row that shows it as delivered. */
  #withdrawSent(edge: number): void {
    const seq = this.#eventLog.sentAs(this.#next) ?? -1;
    const shared = this.#latest[seq % FAILURE_LOOKBACK];
    const sent = this.#eventLog.eventAt(seq);
    if (shared === undefined || sent === undefined) return;
    if (this.#eventLog.columns.edge[this.#eventLog.indexOf(seq)] !== edge) return;

    this.#latest[seq % FAILURE_LOOKBACK] = undefined;
    const { row, messages, edges } = shared;
    messages.count -= 1;
    messages.latency -= sent.latencyMs ?? 0;
    edges.set(edge, (edges.get(edge) ?? 0) - 1);

    if (edges.get(edge) === 0) {
      messages.links.splice([...edges.keys()].indexOf(edge), 1);
      edges.delete(edge);
    }

    if (messages.count === 0) {
      const index = this.rows.lastIndexOf(row);
      if (index >= 0) this.rows.splice(index, 1);
      for (const [key, each] of this.#shared) if (each === shared) this.#shared.delete(key);
    } else if (messages.seq === seq) {
      let next = seq;
      while (next < this.#next && this.#latest[next % FAILURE_LOOKBACK] !== shared) next += 1;
      messages.seq = next;
      messages.event = this.#eventLog.eventAt(next) ?? sent;
    }
  }

  /**
   * Returns the key of the row that a routine message goes into. Messages share a row if they look
   * alike and have the same sender, or for replies the same receiver.
   */
  #keyOf(index: number, traffic: KindTraffic): number {
    const { kind, outcome, vote, latency, source, target } = this.#eventLog.columns;
    const result = (outcome[index] ?? 0) * 3 + (vote[index] ?? 0);
    const look = ((kind[index] ?? 0) * 9 + result) * 2 + Math.sign(latency[index] ?? 0);
    const key = look * 65_536 + ((traffic.isReply ? target : source)[index] ?? 0);
    return this.#shared.size < MOST_SHARED || this.#shared.has(key) ? key : -1 - look;
  }

  #link(): RowLink {
    const eventLog = this.#eventLog;
    const { source = "", target = "" } = eventLog.eventAt(this.#next) ?? {};
    return { source, target, isLost: isLostAt(eventLog.columns, eventLog.indexOf(this.#next)) };
  }

  #addRow(traffic: KindTraffic, edge: number): SharedRow | undefined {
    const seq = this.#next;
    const event = this.#eventLog.eventAt(seq);
    if (event === undefined) return undefined;

    const links = [this.#link()];
    const latency = event.latencyMs ?? 0;
    const messages = { event, seq, isReply: traffic.isReply, links, count: 1, latency };
    const row = { at: event.at, last: event.at, messages };
    if (traffic.isReply) this.#replyAt = event.at;

    if (event.at - this.#replyAt > PAIRING.earlyMs) {
      this.rows.push(row);
    } else {
      this.rows.splice(placeOf(this.rows, messages), 0, row);
    }

    const added = { row, messages, edges: new Map([[edge, 1]]), usedAt: new Map([[edge, row.at]]) };
    this.#latest[seq % FAILURE_LOOKBACK] = added;
    return added;
  }
}

/** How many of the rows have begun by that instant. */
export function countRowsBegunBy(rows: readonly SequenceRow[], at: number): number {
  return firstIndexWhere(0, rows.length, (index) => {
    const row = rows[index];
    return row === undefined || row.at > at || (row.at === at && row.isPause === true);
  });
}

/** Whether a row has several heartbeats or replies to them, and no node has missed two rounds. */
function hasEvenHeartbeats({ messages, edges }: SharedRow): boolean {
  if (messages.count < 2) return false;
  const spread = Math.max(...edges.values()) - Math.min(...edges.values());
  return spread <= 1 && usualKindOf(requestKindOf(messages.event.details)) === "heartbeat";
}

/** Whether a row's messages came only for a moment, as those of a write do. Their end is no news. */
function isBurst({ row }: SharedRow): boolean {
  return row.last - row.at < SILENT_MS;
}

/**
 * Returns the index at which to insert a row of messages. That is the end, except that a request
 * goes before its reply if the reply was reported just before it.
 */
function placeOf(rows: readonly SequenceRow[], sent: RowMessages): number {
  const { at, source, target, details } = sent.event;
  if (sent.isReply || sent.links[0]?.isLost === true) return rows.length;

  let unanswered = 0;
  for (let index = Math.max(0, rows.length - PAIRING.rows); index < rows.length; index++) {
    const { messages, last = 0 } = rows[index] ?? {};
    if (messages === undefined || at - last > PAIRING.lateMs) continue;

    const [from, to] = messages.isReply ? [target, source] : [source, target];
    if (!messages.links.some((link) => link.source === from && link.target === to)) continue;

    const kind = messages.event.details;
    const isAnswer = isReplyTo(kind, details);
    if (kind !== details && !isAnswer) continue;

    if (!messages.isReply) {
      unanswered += messages.count;
    } else if (unanswered > 0) {
      unanswered -= 1;
    } else if (at - messages.event.at <= PAIRING.earlyMs) {
      return index;
    }
  }

  return rows.length;
}

/**
 * Describes a change of a node for its row. Returns undefined unless the status changed, or a
 * candidate or leader has a new term.
 */
function roleChanges({ before, after }: ClusterChange): SequenceRow["changes"] {
  // A node's first description is not a change: it had that status before we heard of it.
  if (before?.isDescribed !== true || after?.isDescribed !== true) return undefined;
  const was = statusOf(before);
  const status = statusOf(after);
  const term = status === "candidate" || status === "leader" ? after.raft?.term : undefined;
  if (was === status && (term === undefined || term === (before.raft?.term ?? term))) {
    return undefined;
  }

  let text =
    statusChangeText(status, was, !after.inferred.isUnheard) ??
    (followsLeader(status) ? "follows" : statusText(status));
  if (term !== undefined) text = `${status === "leader" ? "leads" : "candidate,"} term ${term}`;

  // After a lost connection we don't know when the status changed, so say “now …” instead of naming
  // an event.
  if (before.isStale) text = `now ${statusText(status)}`;
  return [{ node: after.uuid, status, before: was, text }];
}
