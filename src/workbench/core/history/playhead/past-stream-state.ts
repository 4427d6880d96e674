/** Rebuilds an earlier stream state from the last copy in the journal and what came since. */
import { type Instant, JUST_MS, firstIndexWhere, instant } from "#viewer/core/base/index.ts";
import { type Cluster, isNews } from "#viewer/core/cluster/index.ts";
import type { DecodeResult } from "#viewer/core/protocol/index.ts";
import {
  SegmentReader,
  type JournalEntry,
  type JournalSegment,
  type Journal,
} from "../../stream/journal/index.ts";
import type { ConnectionStatus, StreamState } from "../../stream/stream-state/index.ts";

interface Reading<Status extends ConnectionStatus> {
  readonly segment: JournalSegment<Status>;
  readonly reader: SegmentReader<Status>;
  readonly streamState: StreamState<Status>;
}

/** Applies a message to the stream state, for a caller that watches what it does. */
type Apply<Status extends ConnectionStatus> = (
  message: DecodeResult,
  streamState: StreamState<Status>,
) => void;

export class PastStreamState<Status extends ConnectionStatus> {
  readonly #journal: Journal<Status>;
  #reading: Reading<Status> | undefined;
  #at = -Infinity;
  /** The answers of `clusterDuring` for that instant, by the number of changes. */
  #course: Cluster[] | undefined;
  #firstNode: { readonly segment: JournalSegment<Status>; readonly at: Instant } | undefined;

  constructor(journal: Journal<Status>) {
    this.#journal = journal;
  }

  /** The oldest instant that can be rebuilt. */
  get from(): Instant {
    return this.#journal.segments[0]?.at ?? (0 as Instant);
  }

  /** The oldest instant with a node to show. Just after connecting, the cluster is still empty. */
  get firstNodeAt(): Instant {
    const [segment] = this.#journal.segments;
    if (segment === undefined || this.#journal.streamState.cluster.nodes.size === 0) {
      return this.from;
    }
    if (this.#firstNode?.segment !== segment) {
      this.#firstNode = { segment, at: findFirstNode(segment) };
    }
    return this.#firstNode.at;
  }

  /** Returns the stream state as it was at `at`. Don't keep it: the next call may change it. */
  at(at: Instant): StreamState<Status> {
    const segment = segmentAt(this.#journal, at);
    if (this.#reading?.segment !== segment || at < this.#at) {
      const reader = new SegmentReader(segment);
      const streamState = segment.streamState.copy();
      this.#reading = { segment, reader, streamState };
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
    this.#readUntil(at, (message, streamState) => {
      let count = course.length - 1;
      const before = course[count] as Cluster;
      streamState.apply(message, at, (change) => {
        count += Number(isNews(change));
      });
      while (course.length < count) course.push(before);
      course[count] = streamState.cluster;
    });

    return course[Math.min(changes, course.length - 1)] as Cluster;
  }

  #readUntil(at: Instant, apply?: Apply<Status>): StreamState<Status> {
    this.#at = at;
    const { reader, streamState } = this.#reading as Reading<Status>;
    for (let entry = reader.next(at); entry !== undefined; entry = reader.next(at)) {
      replay(entry, streamState, apply);
    }

    return streamState;
  }
}

/** The last segment that begins at the instant or before; else the first. */
export function segmentAt<Status extends ConnectionStatus>(
  { segments }: Journal<Status>,
  at: Instant,
): JournalSegment<Status> {
  const after = firstIndexWhere(1, segments.length, (i) => (segments[i]?.at ?? 0) > at);
  return segments[after - 1] as JournalSegment<Status>;
}

/** When the segment first has a node; its end if it never does. */
function findFirstNode<Status extends ConnectionStatus>(segment: JournalSegment<Status>): Instant {
  const reader = new SegmentReader(segment);
  const streamState = segment.streamState.copy();
  let { at } = segment;
  while (streamState.cluster.nodes.size === 0) {
    const entry = reader.next(Infinity as Instant);
    if (entry === undefined) break;
    replay(entry, streamState);
    at = entry.at;
  }

  return at;
}

export function replay<Status extends ConnectionStatus>(
  entry: JournalEntry<Status>,
  streamState: StreamState<Status>,
  apply?: Apply<Status>,
): void {
  if ("status" in entry) {
    streamState.setStatus(entry.status);
    return;
  }
  const { at, bytes, events, decoded, isUnderstood } = entry;
  streamState.onFrame(at, bytes);
  for (const one of decoded) {
    if (apply === undefined) {
      streamState.apply(one, at);
    } else {
      apply(one, streamState);
    }
  }

  if (events > 0) streamState.messageCounts.addMessage("event", events);
  if (isUnderstood) streamState.onMessage(at);
}
