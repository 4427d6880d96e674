/**
 * Gives the cluster at earlier instants that are asked for in any order. `PastObserver` starts over
 * whenever it has to go back; this reads each segment of the journal once, and keeps every cluster.
 * It doesn't see what the journal gets afterwards, so make one for each job.
 */
import { type Instant, entryOf, firstIndexWhere } from "../../../../viewer/core/base/index.ts";
import { type Cluster, EMPTY_CLUSTER } from "../../../../viewer/core/cluster/index.ts";
import {
  type JournalSegment,
  type ObserverJournal,
  SegmentReader,
} from "../../stream/journal/index.ts";
import type { ConnectionStatus } from "../../stream/observer/index.ts";
import { replay, segmentAt } from "./past-observer.ts";

interface Version {
  readonly since: number;
  readonly cluster: Cluster;
}

export class PastClusters<Status extends ConnectionStatus = ConnectionStatus> {
  readonly #journal: ObserverJournal<Status>;
  readonly #versions = new Map<JournalSegment<Status>, readonly Version[]>();

  constructor(journal: ObserverJournal<Status>) {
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
  const observer = segment.observer.copy();
  const versions: Version[] = [{ since: segment.at, cluster: observer.cluster }];

  for (;;) {
    const entry = reader.next(Infinity as Instant);
    if (entry === undefined) return versions;
    replay(entry, observer);
    const { cluster } = observer;
    if (cluster !== versions.at(-1)?.cluster) versions.push({ since: entry.at, cluster });
  }
}
