/**
 * Stores everything received, in order and up to a limit. A record's sequence number never changes;
 * those from `first` up to, not including, `next` are in memory.
 *
 * A record is an *event* (a message between two nodes) or a *note* (a change of a node, a request
 * or the connection). There may be millions of events, so they are stored in typed arrays, with
 * numbers in place of uuids and kinds. The log is *cut* when time is rewound, as in a simulation.
 */
import { type Instant, instant, START, firstIndexWhere } from "../base/index.ts";
import {
  type EventMessage,
  KNOWN_KINDS,
  preVoteKindOf,
  usualKindOf,
  type DeliveryOutcome,
} from "../protocol/index.ts";
import { type EventLogColumns, OUTCOME, RECORD, RECORD_BYTES, VOTE, isLostAt } from "./columns.ts";
import { type Interner, createInterner } from "./interner.ts";
import { FailureLinks } from "./failures.ts";
import { EventLabels } from "./labels.ts";
import type { Note } from "./notes.ts";
import { RecordRing } from "./record-ring.ts";
import { NEVER_ARRIVED, NO_EDGE, type TrafficCounts, createTrafficCounter } from "./traffic.ts";
import { VoteFactStore, type VoteFacts } from "./vote-facts.ts";

/** An event, read from the columns. */
export interface EventLogEvent {
  readonly at: Instant;
  readonly source: string;
  readonly target: string;
  readonly details: string;
  /** The details as they were sent, if they say more than the kind and are still kept. */
  readonly label?: string;
  readonly outcome: DeliveryOutcome;
  readonly latencyMs?: number;
  /** The answer to a vote request, if the event says it. */
  readonly isGranted?: boolean;
}

export interface EventLog {
  /** The most records in memory. */
  readonly capacity: number;
  /**
   * Sets the capacity, rounded up to a power of two. If it shrinks, the oldest records are dropped.
   */
  setCapacity(capacity: number): void;
  /** The part of the memory budget that records and notes leave for the journal. */
  readonly spareBytes: number;
  /** Everything after this instant is in memory; `begin` if nothing was forgotten. */
  readonly from: Instant;
  forgetBefore(at: Instant): void;
  /** The sequence number of the oldest record. */
  readonly first: number;
  /** The sequence number of the next record; also the number of records ever received. */
  readonly next: number;
  readonly lastAt: Instant;
  /** When observation began: 0, unless the source starts mid-stream. */
  begin: Instant;
  /** The longest reported time in flight, in milliseconds; 0 if none was reported. */
  readonly longestLatency: number;
  /** Whether any reply has said if it grants a vote. */
  readonly statesVotes: boolean;
  /** Numbers for uuids and for kinds of event (`details`). */
  readonly uuids: Interner;
  readonly kinds: Interner;
  readonly traffic: TrafficCounts;
  /** Flat arrays for fast loops; `indexOf` gives a record's index. */
  readonly columns: EventLogColumns;
  indexOf(seq: number): number;
  /** Returns false, and stores nothing, if the table of uuids is full. */
  appendEvent(at: Instant, event: EventMessage): boolean;
  appendNote(at: Instant, note: Note): void;
  /** Drops all records after the instant. Their sequence numbers are used again. */
  cut(at: Instant): void;
  /** The number of cuts so far. A cut invalidates stored sequence numbers. */
  readonly cuts: number;
  eventAt(seq: number): EventLogEvent | undefined;
  /** The `label` of an event that is in memory. */
  labelAt(seq: number): string | undefined;
  /**
   * The term and other details of a vote request, vote reply or `timeout-now`. The result is
   * meaningless for other records.
   */
  voteFactsAt(seq: number): VoteFacts | undefined;
  /**
   * For the record of a failed message: the sequence number of the earlier record that reported it
   * as sent, if there is one.
   */
  sentAs(seq: number): number | undefined;
  noteAt(seq: number): Note | undefined;
  /** The sequence number of the first record at `at` or later. */
  seqAt(at: Instant): number;
}

/**
 * A session's memory budget per record of capacity, in bytes. Records use half of it; the rest is
 * for notes and the journal.
 */
export const MEMORY_PER_RECORD = 2 * RECORD_BYTES;
/** The default number of records, which gives a memory budget of 128 MB. */
export const DEFAULT_CAPACITY = 2_097_152;
/** Limits the table of kinds. The ids of kinds and uuids must fit into 16 bits. */
const KINDS_LIMIT = { count: 4_096, characters: 1_048_576 };
/** The catch-all kind once `KINDS_LIMIT` is reached, since `details` is free text. */
export const OTHER_WORDS = "other words";
/** The kinds that get an id even when the table of kinds is full. */
export const RESERVED_KINDS: ReadonlySet<string> = new Set([
  OTHER_WORDS,
  ...[...KNOWN_KINDS, "pre-vote"].flatMap((kind) => [kind, `${kind}-reply`]),
]);
const UUIDS = { count: 65_536, characters: 16_777_216 };
/** The longest latency that is stored, one hour, so that the 32-bit column can't overflow. */
const LATENCY_LIMIT = 3_600_000;

const OUTCOMES: readonly DeliveryOutcome[] = ["delivered", "dropped", "refused"];

/**
 * Creates an empty event log. `capacity` is rounded up to a power of two, and is at least 1,024.
 */
export function createEventLog(capacity: number = DEFAULT_CAPACITY): EventLog {
  return new RingEventLog(capacity);
}

class RingEventLog extends RecordRing implements EventLog {
  begin = START;
  longestLatency = 0;
  statesVotes = false;
  readonly kinds = createInterner({ ...KINDS_LIMIT, reserved: RESERVED_KINDS });
  readonly uuids = createInterner(UUIDS);
  readonly #counter = createTrafficCounter();
  readonly traffic = this.#counter.traffic;
  readonly #votes = new VoteFactStore();
  readonly #failures = new FailureLinks();
  readonly #labels = new EventLabels();

  get spareBytes(): number {
    return (
      this.capacity * MEMORY_PER_RECORD - this.columns.at.length * RECORD_BYTES - this.notes.bytes
    );
  }

  get from(): Instant {
    return this.forgottenAt ?? this.begin;
  }

  appendEvent(at: Instant, event: EventMessage): boolean {
    const source = this.uuids.idOf(event.source);
    const target = this.uuids.idOf(event.target);
    const kind = this.kinds.idOf(event.details) ?? this.kinds.idOf(reservedKindOf(event.details));
    if (source === undefined || target === undefined || kind === undefined) return false;

    const index = this.append(at, RECORD.event);
    // An event without both ends has no edge: it is listed and counted, but not drawn.
    const drawn = event.source !== "" && event.target !== "";
    this.#counter.count(source, target, kind);
    const { columns } = this;
    columns.outcome[index] = OUTCOME[event.outcome ?? "delivered"];
    const deliveredAt = isLostAt(columns, index) ? undefined : this.lastAt;
    const edge = drawn ? this.#counter.countEdge(source, target, deliveredAt) : NO_EDGE;
    const latency = Math.min(event.latencyMs ?? 0, LATENCY_LIMIT);
    if (latency > this.longestLatency) this.longestLatency = latency;
    columns.source[index] = source;
    columns.target[index] = target;
    columns.kind[index] = kind;
    columns.edge[index] = edge;
    columns.ordinal[index] = edge === NO_EDGE ? 0 : (this.traffic.edges.count[edge] ?? 1) - 1;
    columns.latency[index] = latency;
    columns.vote[index] = voteCode(this.#votes.add(this.next - 1, kind, event, this.first));
    if (columns.vote[index] !== VOTE.none) this.statesVotes = true;
    this.#failures.add(this.next - 1, event);
    this.#labels.add(this.next - 1, kind, event.sentDetails);

    return true;
  }

  /** Appends a note, and evicts the oldest records if the notes exceed the memory budget. */
  appendNote(at: Instant, note: Note): void {
    this.append(at, note.sentence === "" ? RECORD.confirmation : RECORD.note);
    this.notes.set(this.next - 1, note);
    while (this.spareBytes < 0 && this.first < this.next - 1) {
      const oldestAt = this.columns.at[this.indexOf(this.first)] ?? 0;
      this.dropBefore(this.first + 1, instant(oldestAt));
    }
  }

  forgetBefore(at: Instant): void {
    this.dropBefore(this.seqAt(at), at);
  }

  cut(at: Instant): void {
    const { columns, first, next } = this;
    let seq = next;
    while (seq > first && (columns.at[this.indexOf(seq - 1)] ?? 0) > at) {
      seq -= 1;
      const index = this.indexOf(seq);
      if (columns.record[index] !== RECORD.event) continue;

      const source = columns.source[index] ?? 0;
      const target = columns.target[index] ?? 0;

      this.#counter.uncount(
        source,
        target,
        columns.kind[index] ?? 0,
        columns.edge[index] ?? NO_EDGE,
      );
    }

    this.dropFrom(seq, at);
    this.#failures.cut(seq);
    this.#labels.cut(seq);

    // Find each edge's last delivery again, among the records that remain.
    const { lastAt } = this.#counter;
    for (const [edge, last] of lastAt.entries()) {
      if (last > at) lastAt[edge] = NEVER_ARRIVED;
    }

    while (seq > first) {
      seq -= 1;
      const index = this.indexOf(seq);
      const edge = columns.edge[index] ?? NO_EDGE;
      const when = instant(columns.at[index] ?? 0);
      const isDelivered = columns.record[index] === RECORD.event && !isLostAt(columns, index);
      if (isDelivered && (lastAt[edge] ?? when) < when) lastAt[edge] = when;
    }
  }

  eventAt(seq: number): EventLogEvent | undefined {
    if (!(seq >= this.first && seq < this.next)) return undefined;
    const { columns, uuids, kinds } = this;
    const index = this.indexOf(seq);
    if (columns.record[index] !== RECORD.event) return undefined;

    const latencyMs = columns.latency[index] ?? 0;
    const label = this.labelAt(seq);

    return {
      at: instant(columns.at[index] ?? 0),
      source: uuids.textOf(columns.source[index] ?? 0),
      target: uuids.textOf(columns.target[index] ?? 0),
      details: kinds.textOf(columns.kind[index] ?? 0),
      outcome: OUTCOMES[columns.outcome[index] ?? 0] ?? "delivered",
      ...(label !== undefined && { label }),
      ...(latencyMs > 0 && { latencyMs }),
      ...(columns.vote[index] !== VOTE.none && { isGranted: columns.vote[index] === VOTE.granted }),
    };
  }

  labelAt(seq: number): string | undefined {
    return this.#labels.at(seq, this.columns.kind[this.indexOf(seq)] ?? 0);
  }

  sentAs(seq: number): number | undefined {
    return this.#failures.sentAs(seq);
  }

  voteFactsAt(seq: number): VoteFacts | undefined {
    return this.#votes.at(seq);
  }

  noteAt(seq: number): Note | undefined {
    return this.notes.at(seq);
  }

  seqAt(at: Instant): number {
    const { first, next, columns } = this;
    return firstIndexWhere(first, next, (seq) => (columns.at[this.indexOf(seq)] ?? 0) >= at);
  }
}

/** The kind that stands in for another when the table is full. A known spelling keeps its meaning. */
function reservedKindOf(details: string): string {
  const preVote = preVoteKindOf(details);
  if (preVote !== undefined) return preVote === "request" ? "pre-vote" : "pre-vote-reply";
  return usualKindOf(details) ?? OTHER_WORDS;
}

function voteCode(isGranted: boolean | undefined): number {
  return isGranted === undefined ? VOTE.none : isGranted ? VOTE.granted : VOTE.refused;
}
