/** Builds the history of an event log as that grows. All parts of the page share this history. */
import { type Instant, START, instant, memoizeWeak } from "../../base/index.ts";
import type { Cluster } from "../../stream/cluster/index.ts";
import {
  type Explanation,
  type ReportedProblem,
  originTraits,
  electionKindOf,
} from "../../stream/protocol/index.ts";
import {
  type ClusterSnapshot,
  type InitialMembers,
  type Note,
  type EventLog,
  EventLogCursor,
  type EventLogListener,
  instantOfRecord,
} from "../../stream/event-log/index.ts";
import {
  type Incident,
  type IncidentGroup,
  groupIncidents,
  withReported,
} from "../incidents/index.ts";
import type { Violation } from "../violations/violation.ts";
import { HistoryFold } from "./history-fold.ts";
import type { NodeTracks } from "./node-tracks.ts";
import type { Series } from "./series.ts";
import type { Leadership } from "./leaderships.ts";
import { LossCounters } from "./message-losses.ts";

/** What a source has said beside its messages. The lists are in the order of time. */
interface Reported {
  readonly explanations?: { readonly list: readonly Explanation[] };
  readonly problems?: { readonly list: readonly ReportedProblem[] } | undefined;
  readonly brokenRules?: readonly Violation[];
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
  #fold = new HistoryFold();
  #cluster: Cluster | undefined;
  /** For each kind of message, by its number in the event log: whether it matters to elections. */
  readonly #isOfElection: boolean[] = [];
  /** The numbers of the notes that were read, from `#notesHead` on. */
  #notes: number[] = [];
  #notesHead = 0;
  #first = -1;
  /** The cached incidents, with the inputs that they were computed from. */
  #made: { readonly of: readonly unknown[]; readonly incidents: readonly Incident[] } | undefined;
  readonly #group = memoizeWeak((incidents: readonly Incident[]) => groupIncidents(incidents));

  constructor(eventLog: EventLog) {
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
    return this.#fold.tracks;
  }

  get series(): Series {
    return this.#fold.series;
  }

  get leaderships(): readonly Leadership[] {
    return this.#fold.leaderships.list.filter(({ end = Infinity }) => end >= this.from);
  }

  /** The incidents, sorted by `begin`. It is the same list until something changes. */
  get incidents(): readonly Incident[] {
    const { explanations: { list = NONE } = {}, brokenRules = NONE } = this.reported;
    const problems = this.reported.problems?.list ?? NONE;
    const { isLogs } = originTraits(this.#cluster?.origin);
    const fold = this.#fold;
    const { from } = this;
    const of = [fold, fold.version, from, isLogs, list, problems, brokenRules.at(-1)];
    if (this.#made?.of.every((part, index) => part === of[index]) !== true) {
      // For log files, drop our own changes of leader: the logs report each election themselves.
      const observed = fold.incidents.filter(({ type }) => !isLogs || type !== "leader-change");
      // Drop the incidents whose messages are forgotten: going to one would land at another
      // instant.
      const incidents = withReported(observed, list, brokenRules, problems).filter(
        ({ end = from }) => end >= from,
      );
      this.#made = { of, incidents };
    }
    return this.#made?.incidents ?? NONE;
  }

  get groups(): readonly IncidentGroup[] {
    return this.#group(this.incidents);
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
    if (!this.#cursor.catchUp(known, end)) {
      this.#cursor.restart(known);
      this.#cursor.catchUp(known, end);
    }
    this.#fold.advance(now);
    this.series.advance(now);
    this.#forget();
    if (known.cluster !== this.#cluster)
      for (const node of known.cluster.nodes.values()) this.tracks.rename(node);
    this.#cluster = known.cluster;
    return this;
  }

  onRestart({ seq, from, nodes }: InitialMembers): void {
    this.#fold = new HistoryFold();
    this.#notes = [];
    this.#notesHead = 0;
    this.#first = seq;
    this.tracksFrom = from;
    this.#cluster = undefined;
    for (const after of nodes.values()) this.#fold.change(seq, { at: from, after });
  }

  onNote(note: Note, seq: number): void {
    this.#notes.push(seq);
    if (note.type === "change") this.#fold.change(seq, note.change);
    else this.#fold.connection(seq, note.at, note.state, note.knownUntil);
  }

  onSilence(begin: Instant, end: Instant, seq: number): void {
    this.#notes.push(seq);
    this.#fold.silence(seq, begin, end);
  }

  onEvent(index: number, seq: number): void {
    const { columns, kinds } = this.eventLog;
    const at = instant(columns.at[index] ?? 0);
    const kind = columns.kind[index] ?? 0;
    this.#fold.arrive(at);
    this.series.message(at, kinds.textOf(kind));
    this.#isOfElection[kind] ??= electionKindOf(kinds.textOf(kind)) !== undefined;
    const event = this.#isOfElection[kind] ? this.eventLog.eventAt(seq) : undefined;
    if (event !== undefined) this.#fold.election(at, event);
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
