/**
 * Stores everything received, in order and up to a limit. A record's sequence number never changes;
 * those from `first` up to, not including, `next` are in memory.
 */
import { type Instant, instant, START, firstIndexWhere } from "../../base/index.ts";
import { type EventMessage, KNOWN_KINDS, type DeliveryOutcome } from "../protocol/index.ts";
import { type EventLogColumns, OUTCOME, RECORD, RECORD_BYTES, VOTE } from "./columns.ts";
import { type Interner, createInterner } from "./interner.ts";
import { type Note, type Notes, createNotes } from "./notes.ts";
import { RecordRing } from "./record-ring.ts";
import {
  NEVER,
  NO_EDGE,
  type TrafficCounts,
  type TrafficCounter,
  createTrafficCounter,
} from "./traffic.ts";
import { VoteFactStore, type VoteFacts } from "./vote-facts.ts";

/** An event, read from the columns. */
export interface EventLogEvent {
  readonly at: Instant;
  readonly source: string;
  readonly target: string;
  readonly details: string;
  readonly outcome: DeliveryOutcome;
  readonly latencyMs?: number;
  /** The answer to a vote request, if the event says it. */
  readonly isGranted?: boolean;
}

export interface EventLog {
  /** The most records in memory. */
  readonly capacity: number;
  /** Rounds up to a power of two, and drops the oldest records if it is smaller. */
  readonly setCapacity: (capacity: number) => void;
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
  /** For a vote request, its reply or a handover; meaningless for other records. */
  voteFactsAt(seq: number): VoteFacts | undefined;
  noteAt(seq: number): Note | undefined;
  /** The first record at that instant or later. */
  seqAt(at: Instant): number;
}

/**
 * A session's memory budget per record of capacity, in bytes. Records use half of it; the rest is
 * for notes and the journal.
 */
export const MEMORY_PER_RECORD = 2 * RECORD_BYTES;
/** 128 MB. */
export const DEFAULT_CAPACITY = 2_097_152;
/** Kinds and uuids have 16-bit numbers. */
const KINDS_LIMIT = { count: 4_096, characters: 1_048_576 };
/** The catch-all kind once `KINDS_LIMIT` is reached, since `details` is free text. */
export const OTHER_WORDS = "other words";
/** There is always room for these kinds. */
export const RESERVED_KINDS: ReadonlySet<string> = new Set([
  OTHER_WORDS,
  ...KNOWN_KINDS.flatMap((kind) => [kind, `${kind}-reply`]),
]);
const UUIDS = { count: 65_536, characters: 16_777_216 };
/** Longer times in flight count as an hour: the column must stay finite. */
const LATENCY_LIMIT = 3_600_000;

const OUTCOMES: readonly DeliveryOutcome[] = ["delivered", "dropped", "refused"];

/** Rounds `capacity` up to a power of two, at least 1,024. */
export function createEventLog(capacity: number = DEFAULT_CAPACITY): EventLog {
  const kinds = createInterner({ ...KINDS_LIMIT, reserved: RESERVED_KINDS });
  const [uuids, counter] = [createInterner(UUIDS), createTrafficCounter()];
  const [notes, votes] = [createNotes(), new VoteFactStore()];
  const ring = new RecordRing(capacity, (record, seq) => {
    if (record !== RECORD.event) notes.delete(seq);
  });
  let longestLatency = 0;

  const appendEvent = (at: Instant, event: EventMessage): boolean => {
    const [source, target] = [uuids.idOf(event.source), uuids.idOf(event.target)];
    const kind = kinds.idOf(event.details) ?? kinds.idOf(OTHER_WORDS);
    if (source === undefined || target === undefined || kind === undefined) return false;
    const index = ring.append(at, RECORD.event);
    // An event without both ends has no edge: it is listed and counted, but not drawn.
    const drawn = event.source !== "" && event.target !== "";
    counter.count(source, target, kind);
    const passedAt = event.outcome === "dropped" ? undefined : ring.lastAt;
    const edge = drawn ? counter.countEdge(source, target, passedAt) : NO_EDGE;
    const latency = Math.min(event.latencyMs ?? 0, LATENCY_LIMIT);
    if (latency > longestLatency) longestLatency = latency;
    const ordinal = edge === NO_EDGE ? 0 : (counter.traffic.edges.count[edge] ?? 1) - 1;
    const outcome = OUTCOME[event.outcome ?? "delivered"];
    writeEvent(ring.columns, index, { source, target, kind, edge, ordinal, outcome, latency });
    ring.columns.vote[index] = voteCode(votes.add(ring.next - 1, kind, event));
    return true;
  };

  return {
    get capacity() {
      return ring.capacity;
    },
    begin: START,
    setCapacity: (wanted) => ring.setCapacity(wanted),
    get spareBytes() {
      return spareBytesOf(ring, notes);
    },
    get from() {
      return ring.forgottenAt ?? this.begin;
    },
    forgetBefore: (at) => forgetBefore(firstSince(at, ring), at, ring, notes),
    uuids,
    kinds,
    traffic: counter.traffic,
    get first() {
      return ring.first;
    },
    get next() {
      return ring.next;
    },
    get lastAt() {
      return ring.lastAt;
    },
    get longestLatency() {
      return longestLatency;
    },
    get columns() {
      return ring.columns;
    },
    indexOf: (seq) => ring.indexOf(seq),
    appendEvent,
    appendNote: (at, note) => appendNote(at, note, ring, notes),
    cut: (at) => dropAfter(at, ring, counter),
    get cuts() {
      return ring.cuts;
    },
    eventAt: (seq) =>
      isInMemory(seq, ring) ? readEvent(ring.columns, ring.indexOf(seq), uuids, kinds) : undefined,
    voteFactsAt: (seq) => votes.at(seq),
    noteAt: (seq) => notes.at(seq),
    seqAt: (at) => firstSince(at, ring),
  };
}

/** The values of an event in the columns. */
type EventValues = Readonly<
  Record<Exclude<keyof EventLogColumns, "at" | "record" | "vote">, number>
>;

function voteCode(isGranted: boolean | undefined): number {
  return isGranted === undefined ? VOTE.none : isGranted ? VOTE.granted : VOTE.refused;
}

function writeEvent(columns: EventLogColumns, index: number, event: EventValues): void {
  columns.source[index] = event.source;
  columns.target[index] = event.target;
  columns.kind[index] = event.kind;
  columns.edge[index] = event.edge;
  columns.ordinal[index] = event.ordinal;
  columns.outcome[index] = event.outcome;
  columns.latency[index] = event.latency;
}

/** Appends a note, and evicts the oldest records if the notes exceed the memory budget. */
function appendNote(at: Instant, note: Note, ring: RecordRing, notes: Notes): void {
  ring.append(at, note.sentence === "" ? RECORD.confirmation : RECORD.note);
  notes.set(ring.next - 1, note);
  while (spareBytesOf(ring, notes) < 0 && ring.first < ring.next - 1) {
    const oldestAt = ring.columns.at[ring.indexOf(ring.first)] ?? 0;
    forgetBefore(ring.first + 1, instant(oldestAt), ring, notes);
  }
}

function spareBytesOf({ capacity, columns }: RecordRing, notes: Notes): number {
  return capacity * MEMORY_PER_RECORD - columns.at.length * RECORD_BYTES - notes.bytes;
}

function forgetBefore(seq: number, at: Instant, ring: RecordRing, notes: Notes): void {
  ring.forgetBefore(seq, at);
  notes.deleteBefore(seq);
}

function isInMemory(seq: number, { first, next }: RecordRing): boolean {
  return seq >= first && seq < next;
}

function dropAfter(at: Instant, ring: RecordRing, counter: TrafficCounter): void {
  const { columns, first, next } = ring;
  let seq = next;
  while (seq > first && (columns.at[ring.indexOf(seq - 1)] ?? 0) > at) {
    seq -= 1;
    const index = ring.indexOf(seq);
    if (columns.record[index] !== RECORD.event) continue;
    const [source, target] = [columns.source[index] ?? 0, columns.target[index] ?? 0];
    counter.uncount(source, target, columns.kind[index] ?? 0, columns.edge[index] ?? NO_EDGE);
  }
  ring.cut(seq, at);
  const { lastAt } = counter;
  for (const [edge, last] of lastAt.entries()) {
    if (last > at) lastAt[edge] = NEVER;
  }
  while (seq-- > first) {
    const index = ring.indexOf(seq);
    const edge = columns.edge[index] ?? NO_EDGE;
    const when = instant(columns.at[index] ?? 0);
    const hasPassed =
      columns.record[index] === RECORD.event && columns.outcome[index] !== OUTCOME.dropped;
    if (hasPassed && (lastAt[edge] ?? when) < when) lastAt[edge] = when;
  }
}

function readEvent(
  columns: EventLogColumns,
  index: number,
  uuids: Interner,
  kinds: Interner,
): EventLogEvent | undefined {
  if (columns.record[index] !== RECORD.event) return undefined;
  const latencyMs = columns.latency[index] ?? 0;
  return {
    at: instant(columns.at[index] ?? 0),
    source: uuids.textOf(columns.source[index] ?? 0),
    target: uuids.textOf(columns.target[index] ?? 0),
    details: kinds.textOf(columns.kind[index] ?? 0),
    outcome: OUTCOMES[columns.outcome[index] ?? 0] ?? "delivered",
    ...(latencyMs > 0 && { latencyMs }),
    ...(columns.vote[index] !== VOTE.none && { isGranted: columns.vote[index] === VOTE.granted }),
  };
}

function firstSince(at: Instant, ring: RecordRing): number {
  const { first, next, columns } = ring;
  return firstIndexWhere(first, next, (seq) => (columns.at[ring.indexOf(seq)] ?? 0) >= at);
}
