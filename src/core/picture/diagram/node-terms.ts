/** Tracks each node's term from the journal: an event has its sender's term at that instant. */
import { firstIndexWhere } from "../../base/index.ts";
import { SegmentReader } from "../../stream/journal-reader/segment-reader.ts";
import {
  type ConnectionStatus,
  type JournalSegment,
  type ObserverJournal,
} from "../../stream/observer/index.ts";

/** The most changes that are kept; the oldest half is dropped. */
const MOST_CHANGES = 100_000;

interface TermHistory {
  readonly since: number[];
  readonly term: number[];
}

export class NodeTerms<Status extends ConnectionStatus = ConnectionStatus> {
  readonly #journal: ObserverJournal<Status>;
  #nodes = new Map<string, TermHistory>();
  #changes = 0;
  #cuts = 0;
  /** The segment that is read. */
  #segment: JournalSegment<Status> | undefined;
  #reader: SegmentReader<Status> | undefined;

  constructor(journal: ObserverJournal<Status>) {
    this.#journal = journal;
  }

  /** No node has reported a term. */
  get isEmpty(): boolean {
    return this.#nodes.size === 0;
  }

  /** Undefined if the node had reported none by then, or it is no longer kept. */
  termAt(uuid: string, at: number): number | undefined {
    const of = this.#nodes.get(uuid);
    return of?.term[
      firstIndexWhere(0, of.since.length, (index) => (of.since[index] ?? 0) > at) - 1
    ];
  }

  /** Reads what is new; `cuts` is the number of times that the timeline was cut. */
  catchUp(cuts: number): void {
    const { segments } = this.#journal;
    let index = this.#segment === undefined ? -1 : segments.lastIndexOf(this.#segment);
    if (index < 0 || cuts !== this.#cuts) {
      this.#cuts = cuts;
      this.#begin();
      index = 0;
    }
    for (const segment of segments.slice(index)) {
      if (segment !== this.#segment) this.#reader = undefined;
      this.#segment = segment;
      index += 1;
      // Entries after the beginning of the next segment were cut off.
      if (segment.hasTermChange) this.#read(segment, segments[index]?.at ?? Infinity);
    }
  }

  #read(segment: JournalSegment<Status>, end: number): void {
    this.#reader ??= new SegmentReader(segment);
    for (;;) {
      const entry = this.#reader.nextChange();
      if (entry === undefined) return;
      if ("status" in entry || entry.at > end) continue;
      for (const decoded of entry.decoded) {
        if (!decoded.ok || decoded.value.type === "event") continue;
        const { value } = decoded;
        for (const node of value.type === "state" ? value.nodes : [value.node]) {
          this.#addTerm(node.uuid, entry.at, node.raft?.term);
        }
      }
    }
  }

  #begin(): void {
    this.#nodes = new Map();
    this.#changes = 0;
    const first = this.#journal.segments[0];
    this.#segment = first;
    this.#reader = undefined;
    for (const node of first?.observer.cluster.nodes.values() ?? []) {
      this.#addTerm(node.uuid, first?.at ?? 0, node.raft?.term);
    }
  }

  #addTerm(uuid: string, at: number, term: number | undefined): void {
    if (term === undefined) return;
    let of = this.#nodes.get(uuid);
    if (of === undefined) this.#nodes.set(uuid, (of = { since: [], term: [] }));
    if (of.term.at(-1) === term) return;
    of.since.push(at);
    of.term.push(term);
    this.#changes += 1;
    if (this.#changes > MOST_CHANGES) this.#forget();
  }

  /** Drops the older half of each node's terms. */
  #forget(): void {
    this.#changes = 0;
    for (const { since, term } of this.#nodes.values()) {
      const half = since.length >> 1;
      since.splice(0, half);
      term.splice(0, half);
      this.#changes += since.length;
    }
    // Even one term for each node is too many.
    if (this.#changes > MOST_CHANGES) this.#begin();
  }
}
