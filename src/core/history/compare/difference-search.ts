/**
 * Finds the instants at which two recordings begin to differ, differ in another way, or agree
 * again. It walks once over the changes of both, in short steps.
 */
import { type Instant, instant } from "../../base/index.ts";
import type {
  ObserverJournal,
  ConnectionStatus,
  JournalEntry,
  JournalSegment,
  Observer,
} from "../../stream/observer/index.ts";
import { type PaneIndex, DifferenceTracker } from "./difference-tracker.ts";
import { SegmentReader } from "../../stream/journal-reader/segment-reader.ts";
import { describesNodes } from "../../stream/cluster/index.ts";
import type { DecodeResult } from "../../stream/protocol/index.ts";

export interface ComparedRecording<Status extends ConnectionStatus> {
  readonly journal: ObserverJournal<Status>;
  /** The range to compare, on the recording's own clock. */
  readonly from: number;
  readonly to: number;
}

export interface Divergence {
  /** On the clock of A. */
  readonly at: Instant;
  /** The first few nodes whose difference changed. */
  readonly uuids: readonly string[];
  readonly more: number;
  readonly hasLeaderChange: boolean;
}

/** The search stops at this many divergences. */
export const DIVERGENCES_LIMIT = 100_000;
const NAMED = 3;
/** Half the precision of a recording: changes within it count as one instant. */
const GRAIN_MS = 0.000_5;

export class DifferenceSearch<Status extends ConnectionStatus> {
  /** In order of time. */
  readonly found: Divergence[] = [];
  isDone = false;
  readonly #tracker = new DifferenceTracker();
  readonly #readers: readonly [ChangeReader<Status>, ChangeReader<Status>];
  readonly #shift: number;
  /** The range that both recordings have. */
  readonly #from: number;
  readonly #to: number;
  #at: number;

  /** `shiftMs`: how much later than A recording B begins. */
  constructor(a: ComparedRecording<Status>, b: ComparedRecording<Status>, shiftMs: number) {
    this.#readers = [
      new ChangeReader(0, a.journal, this.#tracker),
      new ChangeReader(1, b.journal, this.#tracker),
    ];
    this.#shift = shiftMs;
    this.#from = Math.max(a.from, b.from + shiftMs);
    this.#to = Math.min(a.to, b.to + shiftMs) + 2 * GRAIN_MS;
    this.#at = this.#from;
    if (!(this.#from <= this.#to)) this.isDone = true;
  }

  /** Progress, from 0 to 1. */
  get progress(): number {
    if (this.isDone) return 1;
    return (this.#at - this.#from) / Math.max(GRAIN_MS, this.#to - this.#from);
  }

  /** Searches until it is done or `isTime` returns true. Calls `isTime` after each change. */
  read(isTime: () => boolean): void {
    while (!this.isDone) {
      const [pane, next] = this.#nextReader();
      if (next > this.#at + GRAIN_MS) {
        this.#compare();
        this.#at = next;
        if (next > this.#to || this.found.length >= DIVERGENCES_LIMIT) this.isDone = true;
        if (this.isDone) return;
      }
      this.#readers[pane].read();
      if (isTime()) return;
    }
  }

  #nextReader(): readonly [PaneIndex, number] {
    const [a, b] = this.#readers;
    const [inA, inB] = [a.next, b.next + this.#shift];
    return inA <= inB ? [0, inA] : [1, inB];
  }

  /** Call this when all changes of the instant are read. */
  #compare(): void {
    if (this.#readers.some(({ isLost }) => isLost)) return;
    const change = this.#tracker.takeChanges();
    if (change === undefined) return;
    const uuids = change.uuids.slice(0, NAMED);
    const more = change.uuids.length - uuids.length;
    this.found.push({
      at: instant(this.#at),
      uuids,
      more,
      hasLeaderChange: change.hasLeaderChange,
    });
  }
}

/** The connection is lost, or the stream has ended: the state is out of date. */
const LOST = "offline";

/** Feeds the tracker with one recording's changes, and skips its other messages. */
class ChangeReader<Status extends ConnectionStatus> {
  readonly #pane: PaneIndex;
  readonly #tracker: DifferenceTracker;
  /** The segments that are not read yet. */
  readonly #segments: JournalSegment<Status>[];
  readonly #observer: Observer<Status>;
  #reader: SegmentReader<Status> | undefined;
  #next: JournalEntry<Status> | undefined;

  /** Starts at the oldest change in the journal. */
  constructor(pane: PaneIndex, journal: ObserverJournal<Status>, tracker: DifferenceTracker) {
    this.#pane = pane;
    this.#tracker = tracker;
    this.#segments = [...journal.segments];
    this.#observer = (journal.segments[0]?.observer ?? journal.observer).copy();
    tracker.begin(pane, this.#observer.cluster);
  }

  /** The instant of the next change, on the recording's clock; infinite at its end. */
  get next(): number {
    while (this.#next === undefined) {
      this.#next = this.#reader?.nextChange();
      if (this.#next !== undefined) break;
      const segment = this.#segments.shift();
      if (segment === undefined) return Infinity;
      this.#reader = new SegmentReader(segment);
    }
    return this.#next.at;
  }

  get isLost(): boolean {
    return this.#observer.status?.type === LOST;
  }

  read(): void {
    const entry = this.#next;
    this.#next = undefined;
    if (entry === undefined) return;
    if ("status" in entry) this.#setStatus(entry.status);
    else this.#apply(entry.at, entry.decoded);
  }

  #setStatus(status: Status): void {
    if (!this.#observer.setStatus(status)) return;
    this.#tracker.setDescribed(this.#pane, false);
    for (const node of this.#observer.cluster.nodes.values()) {
      this.#tracker.change(this.#pane, node, node);
    }
  }

  #apply(at: Instant, all: readonly DecodeResult[]): void {
    for (const decoded of all) {
      this.#observer.apply(decoded, at, ({ before, after }) =>
        this.#tracker.change(this.#pane, before, after),
      );
      if (decoded.ok && describesNodes(decoded.value)) this.#tracker.setDescribed(this.#pane, true);
    }
  }
}
