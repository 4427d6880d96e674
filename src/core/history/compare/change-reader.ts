/** Feeds a difference tracker with one recording's changes, not each of a million messages. */
import type { Instant } from "../../base/index.ts";
import { SegmentReader } from "../../stream/journal-reader/segment-reader.ts";
import {
  type ConnectionStatus,
  type JournalEntry,
  type JournalSegment,
  type Observer,
  type ObserverJournal,
} from "../../stream/observer/index.ts";
import { describesNodes } from "../../stream/cluster/index.ts";
import type { DecodeResult } from "../../stream/protocol/index.ts";
import type { DifferenceTracker, PaneIndex } from "./difference-tracker.ts";

/** The connection is lost, or the stream has ended: the state is out of date. */
const LOST = "offline";

export class ChangeReader<Status extends ConnectionStatus> {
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
