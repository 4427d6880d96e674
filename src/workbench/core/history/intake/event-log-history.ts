/** Builds the history of an event log as that grows. All parts of the page share this history. */
import { type Instant, START, instant, memoizeWeak } from "#viewer/core/base/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import {
  type Explanation,
  type ReportedProblem,
  type Origin,
  electionKindOf,
} from "#viewer/core/protocol/index.ts";
import {
  type ClusterSnapshot,
  type InitialMembers,
  type Note,
  type EventLog,
  EventLogCursor,
  type EventLogListener,
  instantOfRecord,
} from "#viewer/core/event-log/index.ts";
import { type Account, type Election, type Episode, cardsOf } from "../explain/index.ts";
import type { Absence, Incident, Leadership } from "../detect/incidents/index.ts";
import type { Violation } from "../detect/violation.ts";
import type { BusyTimes } from "../detect/tracks/busy-times.ts";
import type { NodeTracks } from "../detect/tracks/node-tracks.ts";
import type { Series } from "../detect/tracks/series.ts";
import type { Silences } from "../detect/tracks/silences.ts";
import { LossCounters } from "../detect/tracks/message-losses.ts";
import { HistoryFeed } from "./history-feed.ts";

/** What a source has said beside its messages. The lists are in the order of time. */
interface Reported {
  readonly explanations?: { readonly list: readonly Explanation[] };
  readonly problems?:
    | { readonly list: readonly ReportedProblem[]; readonly staged?: readonly ReportedProblem[] }
    | undefined;
  readonly snapshots?: readonly Incident[] | undefined;
  readonly brokenRules?: readonly Violation[];
}

/** Those of `all` that last until `from` or longer. That holds up to the earliest of their ends. */
interface KeptLeaderships {
  readonly all: readonly Leadership[];
  readonly kept: readonly Leadership[];
  readonly from: Instant;
  readonly firstEnd: number;
}

export class EventLogHistory implements EventLogListener {
  reported: Reported = {};
  /**
   * When the nodes' tracks begin. That may be after `from`, because the event log forgets changes
   * of nodes sooner than messages.
   */
  tracksFrom: Instant = START;
  readonly eventLog: EventLog;
  readonly losses: LossCounters;
  readonly #cursor: EventLogCursor;
  #feed = new HistoryFeed();
  #cluster: Cluster | undefined;
  /** For each kind of message, by its number in the event log: whether it matters to elections. */
  readonly #isOfElection: boolean[] = [];
  /** The numbers of the notes that were read, from `#notesHead` on. */
  #notes: number[] = [];
  #notesHead = 0;
  #first = -1;
  /** The cached account, with the inputs that it was computed from. */
  #made: { readonly of: readonly unknown[]; readonly account: Account } | undefined;
  #leaderships: KeptLeaderships | undefined;
  readonly #cardsOf = memoizeWeak(cardsOf);
  #origin: Origin | undefined;
  readonly #busyTimes: BusyTimes | undefined;

  constructor(eventLog: EventLog, busyTimes?: BusyTimes) {
    this.#busyTimes = busyTimes;
    this.#feed.builder.silences.busyTimes = busyTimes;
    this.eventLog = eventLog;
    this.losses = new LossCounters(eventLog);
    this.#cursor = new EventLogCursor(eventLog, this);
  }

  /** When the history begins. The time before was never seen, or is forgotten. */
  get from(): Instant {
    return instant(Math.max(this.#cursor.from, this.eventLog.from));
  }

  /**
   * Whether the tracks have lost their beginning, because the event log has dropped old records.
   */
  get isForgotten(): boolean {
    return this.#first > 0 || this.tracksFrom > this.eventLog.begin;
  }

  /**
   * The nodes' statuses over time. Don't keep this or `series`: both are replaced when the event
   * log is cut back.
   */
  get tracks(): NodeTracks {
    return this.#feed.builder.tracks;
  }

  get series(): Series {
    return this.#feed.builder.series;
  }

  /** It is the same list until a member changes, or a leadership is forgotten. */
  get leaderships(): readonly Leadership[] {
    const { from } = this;
    const all = this.#feed.builder.leaderships.list;
    const last = this.#leaderships;
    if (last?.all === all && from >= last.from && from <= last.firstEnd) return last.kept;

    const kept = all.filter(({ end = Infinity }) => end >= from);
    const firstEnd = Math.min(...kept.map(({ end = Infinity }) => end));
    this.#leaderships = { all, kept, from, firstEnd };
    return kept;
  }

  get absences(): readonly Absence[] {
    return this.#feed.absences;
  }

  get silences(): Silences {
    return this.#feed.builder.silences;
  }

  /** The incidents, sorted by `begin`. Like the next three, it is the same list until something changes. */
  get incidents(): readonly Incident[] {
    return this.#account.incidents;
  }

  get elections(): readonly Election[] {
    return this.#account.elections;
  }

  get episodes(): readonly Episode[] {
    return this.#account.episodes;
  }

  get cards(): readonly Episode[] {
    return this.#cardsOf(this.#account);
  }

  get #account(): Account {
    const {
      explanations: { list: explanations = NONE } = {},
      brokenRules: violations = NONE,
      snapshots = NONE,
    } = this.reported;

    const { list: problems = NONE, staged = NONE } = this.reported.problems ?? {};
    const origin = this.#origin;
    const { builder } = this.#feed;
    const { from } = this;

    const of = [
      builder,
      builder.version,
      from,
      origin?.kind,
      origin?.madeBy,
      explanations,
      problems,
      staged,
      snapshots,
      violations.at(-1),
    ];
    if (this.#made?.of.every((part, index) => part === of[index])) return this.#made.account;

    const account = this.#feed.account({
      observed: builder.incidents,
      leaderships: this.leaderships,
      origin,
      from,
      explanations,
      problems,
      staged,
      snapshots,
      violations,
    });

    this.#made = { of, account };
    return account;
  }

  /**
   * Reads all new records, including the changes of the last instant. Reading twice changes
   * nothing, so components may call it while rendering. All who share a history must pass the same
   * cluster.
   */
  read(known: ClusterSnapshot, now: Instant = START): this {
    return this.catchUp(
      instant(Math.max(now, this.eventLog.lastAt + 0.001)),
      known,
      this.eventLog.next,
    );
  }

  /** Reads up to the record `end`. `now`: the source's newest instant. */
  catchUp(
    now: Instant,
    known: ClusterSnapshot,
    end = Math.min(known.until, this.eventLog.next),
  ): this {
    this.#origin = known.cluster.origin;
    this.#feed.builder.origin = this.#origin;

    if (!this.#cursor.catchUp(known, end)) {
      this.#cursor.restart(known);
      this.#cursor.catchUp(known, end);
    }

    this.#feed.builder.advance(now);
    this.series.advance(now);
    this.#forget();

    if (known.cluster !== this.#cluster) {
      for (const node of known.cluster.nodes.values()) this.tracks.rename(node);
    }

    this.#cluster = known.cluster;
    return this;
  }

  onRestart({ seq, from, nodes }: InitialMembers): void {
    this.#feed = new HistoryFeed();
    this.#feed.builder.silences.busyTimes = this.#busyTimes;
    this.#feed.builder.origin = this.#origin;
    this.#notes = [];
    this.#notesHead = 0;
    this.#first = seq;
    this.tracksFrom = from;
    this.#cluster = undefined;

    for (const after of nodes.values()) {
      this.#feed.addNote({ type: "change", change: { at: from, after }, sentence: "" }, seq);
    }
  }

  onNote(note: Note, seq: number): void {
    this.#notes.push(seq);
    this.#feed.addNote(note, seq);
  }

  onEvent(index: number, seq: number): void {
    const { columns, kinds } = this.eventLog;
    const at = instant(columns.at[index] ?? 0);
    const kind = columns.kind[index] ?? 0;
    this.series.message(at, kinds.textOf(kind));
    this.#isOfElection[kind] ??= electionKindOf(kinds.textOf(kind)) !== undefined;
    const event = this.#isOfElection[kind] ? this.eventLog.eventAt(seq) : undefined;
    this.#feed.addEvent(at, event);
  }

  #forget(): void {
    const { eventLog } = this;
    let first = Math.max(this.#first, eventLog.first);
    for (; this.#notesHead < this.#notes.length; this.#notesHead += 1) {
      const seq = this.#notes[this.#notesHead] ?? 0;
      if (eventLog.noteAt(seq) !== undefined) break;
      first = Math.max(first, seq + 1);
    }

    if (this.#notesHead > this.#notes.length / 2) {
      this.#notes = this.#notes.slice(this.#notesHead);
      this.#notesHead = 0;
    }

    const from = instantOfRecord(eventLog, first);
    if (first === this.#first && from === this.tracksFrom) return;

    this.#first = first;
    this.tracksFrom = from;
    this.tracks.forgetBefore(from);
  }
}

const NONE: readonly never[] = [];
