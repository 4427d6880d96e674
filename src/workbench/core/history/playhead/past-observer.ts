/** Rebuilds an observer's earlier state from the last copy in the journal and what came since. */
import {
  type Instant,
  JUST_MS,
  firstIndexWhere,
  instant,
} from "../../../../viewer/core/base/index.ts";
import { type Cluster, isNews } from "../../../../viewer/core/cluster/index.ts";
import type { DecodeResult } from "../../../../viewer/core/protocol/index.ts";
import {
  SegmentReader,
  type JournalEntry,
  type JournalSegment,
  type ObserverJournal,
} from "../../stream/journal/index.ts";
import type { ConnectionStatus, Observer } from "../../stream/observer/index.ts";

interface Reading<Status extends ConnectionStatus> {
  readonly segment: JournalSegment<Status>;
  readonly reader: SegmentReader<Status>;
  readonly observer: Observer<Status>;
}

/** Applies a message to the observer, for a caller that watches what it does. */
type Apply<Status extends ConnectionStatus> = (
  message: DecodeResult,
  observer: Observer<Status>,
) => void;

export class PastObserver<Status extends ConnectionStatus> {
  readonly #journal: ObserverJournal<Status>;
  #reading: Reading<Status> | undefined;
  #at = -Infinity;
  /** The answers of `clusterDuring` for that instant, by the number of changes. */
  #course: Cluster[] | undefined;
  #firstNode: { readonly segment: JournalSegment<Status>; readonly at: Instant } | undefined;

  constructor(journal: ObserverJournal<Status>) {
    this.#journal = journal;
  }

  /** The oldest instant that can be rebuilt. */
  get from(): Instant {
    return this.#journal.segments[0]?.at ?? (0 as Instant);
  }

  /** The oldest instant with a node to show. Just after connecting, the cluster is still empty. */
  get firstNodeAt(): Instant {
    const [segment] = this.#journal.segments;
    if (segment === undefined || this.#journal.observer.cluster.nodes.size === 0) return this.from;
    if (this.#firstNode?.segment !== segment) {
      this.#firstNode = { segment, at: findFirstNode(segment) };
    }
    return this.#firstNode.at;
  }

  /** Returns the observer as it was at `at`. Don't keep it: the next call may change it. */
  at(at: Instant): Observer<Status> {
    const segment = segmentAt(this.#journal, at);
    if (this.#reading?.segment !== segment || at < this.#at) {
      const reader = new SegmentReader(segment);
      const observer = segment.observer.copy();
      this.#reading = { segment, reader, observer };
    }

    this.#course = undefined;
    return this.#readUntil(at);
  }

  /**
   * Returns the cluster in the course of one instant, which may have many messages: after as many of
   * them as bring no more than `changes` changes that are news.
   */
  clusterDuring(at: Instant, changes: number): Cluster {
    if (this.#course === undefined || at !== this.#at) {
      const { cluster } = this.at(instant(at - JUST_MS));
      this.#course = [cluster];
    }

    // Read the instant to its end, so that the reading can go on from there.
    const course = this.#course;
    this.#readUntil(at, (message, observer) => {
      let count = course.length - 1;
      const before = course[count] as Cluster;
      observer.apply(message, at, (change) => {
        count += Number(isNews(change));
      });
      while (course.length < count) course.push(before);
      course[count] = observer.cluster;
    });

    return course[Math.min(changes, course.length - 1)] as Cluster;
  }

  #readUntil(at: Instant, apply?: Apply<Status>): Observer<Status> {
    this.#at = at;
    const { reader, observer } = this.#reading as Reading<Status>;
    for (let entry = reader.next(at); entry !== undefined; entry = reader.next(at)) {
      replay(entry, observer, apply);
    }

    return observer;
  }
}

/** The last segment that begins at the instant or before; else the first. */
export function segmentAt<Status extends ConnectionStatus>(
  { segments }: ObserverJournal<Status>,
  at: Instant,
): JournalSegment<Status> {
  const after = firstIndexWhere(1, segments.length, (i) => (segments[i]?.at ?? 0) > at);
  return segments[after - 1] as JournalSegment<Status>;
}

/** When the segment first has a node; its end if it never does. */
function findFirstNode<Status extends ConnectionStatus>(segment: JournalSegment<Status>): Instant {
  const reader = new SegmentReader(segment);
  const observer = segment.observer.copy();
  let { at } = segment;
  while (observer.cluster.nodes.size === 0) {
    const entry = reader.next(Infinity as Instant);
    if (entry === undefined) break;
    replay(entry, observer);
    at = entry.at;
  }

  return at;
}

export function replay<Status extends ConnectionStatus>(
  entry: JournalEntry<Status>,
  observer: Observer<Status>,
  apply?: Apply<Status>,
): void {
  if ("status" in entry) {
    observer.setStatus(entry.status);
    return;
  }
  const { at, bytes, events, decoded, isUnderstood } = entry;
  observer.onFrame(at, bytes);
  for (const one of decoded) {
    if (apply === undefined) {
      observer.apply(one, at);
    } else {
      apply(one, observer);
    }
  }

  if (events > 0) observer.messageCounts.addMessage("event", events);
  if (isUnderstood) observer.onMessage(at);
}
