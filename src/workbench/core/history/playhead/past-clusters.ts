/**
 * Gives the cluster at earlier instants that are asked for in any order. `PastStreamState` starts over
 * whenever it has to go back; this reads each segment of the journal once, and keeps every cluster.
 * It doesn't see what the journal gets afterwards, so make one for each job.
 */
import { type Instant, entryOf, firstIndexWhere } from "#viewer/core/base/index.ts";
import { type Cluster, EMPTY_CLUSTER } from "#viewer/core/cluster/index.ts";
import { type JournalSegment, type Journal, SegmentReader } from "../../stream/journal/index.ts";
import type { ConnectionStatus } from "../../stream/stream-state/index.ts";
import { replay, segmentAt } from "./past-stream-state.ts";

interface Version {
  readonly since: number;
  readonly cluster: Cluster;
}

export class PastClusters<Status extends ConnectionStatus = ConnectionStatus> {
  readonly #journal: Journal<Status>;
  readonly #versions = new Map<JournalSegment<Status>, readonly Version[]>();

  constructor(journal: Journal<Status>) {
    this.#journal = journal;
  }

  at(at: Instant): Cluster {
    return this.findLast(at, () => true) ?? EMPTY_CLUSTER;
  }

  /** The last cluster up to `at` that passes the test. It looks back to the segment's beginning. */
  findLast(at: Instant, test: (cluster: Cluster) => boolean): Cluster | undefined {
    const segment = segmentAt(this.#journal, at);
    const versions = entryOf(this.#versions, segment, () => readVersions(segment));
    const end = firstIndexWhere(1, versions.length, (n) => (versions[n]?.since ?? 0) > at);
    return versions.slice(0, end).findLast(({ cluster }) => test(cluster))?.cluster;
  }
}

function readVersions<Status extends ConnectionStatus>(segment: JournalSegment<Status>): Version[] {
  const reader = new SegmentReader(segment);
  const streamState = segment.streamState.copy();
  const versions: Version[] = [{ since: segment.at, cluster: streamState.cluster }];

  for (;;) {
    const entry = reader.next(Infinity as Instant);
    if (entry === undefined) return versions;
    replay(entry, streamState);
    const { cluster } = streamState;
    if (cluster !== versions.at(-1)?.cluster) versions.push({ since: entry.at, cluster });
  }
}
