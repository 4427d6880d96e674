/**
 * Finds the divergences of two recordings, A and B: the instants at which they begin to differ,
 * differ in another way, or agree again. It reads the changes of both once, and can be paused so
 * that it doesn't block the page.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import {
  type Journal,
  type JournalEntry,
  type JournalSegment,
  SegmentReader,
} from "../../../stream/journal/index.ts";
import type { ConnectionStatus, StreamState } from "../../../stream/stream-state/index.ts";
import {
  type Cluster,
  type ClusterNode,
  NO_VOTERS,
  assessCounts,
  countNode,
  describesNodes,
  isLeading,
} from "#viewer/core/cluster/index.ts";
import type { DecodeResult } from "#viewer/core/protocol/index.ts";
import { reportedStatusOf } from "./compare-clusters.ts";

export interface ComparedRecording<Status extends ConnectionStatus> {
  readonly journal: Journal<Status>;
  /** The range to compare, on the recording's own clock. */
  readonly from: number;
  readonly to: number;
}

export interface Divergence {
  /** When the difference changed, on the clock of recording A. */
  readonly at: Instant;
  /** The first few nodes whose difference changed. */
  readonly uuids: readonly string[];
  readonly more: number;
  readonly hasLeaderChange: boolean;
}

/** The search stops at this many divergences. */
export const DIVERGENCES_LIMIT = 100_000;
const NAMED = 3;
/** Changes this close together count as one instant. It is half of a recording's precision. */
const GRAIN_MS = 0.000_5;

export class DifferenceSearch<Status extends ConnectionStatus> {
  /** The divergences found so far, in order of time. */
  readonly found: Divergence[] = [];
  isDone = false;
  readonly #tracker = new DifferenceTracker();
  readonly #readers: readonly [ChangeReader<Status>, ChangeReader<Status>];
  readonly #shift: number;
  /** The time range that both recordings cover, on the clock of A. */
  readonly #from: number;
  readonly #to: number;
  #at: number;

  /** `shiftMs` is how much later recording B begins than A. */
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
    const inA = a.next;
    const inB = b.next + this.#shift;
    return inA <= inB ? [0, inA] : [1, inB];
  }

  /** Records a divergence if the differences have changed. Call it after an instant's changes. */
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

/** The status of a lost connection or an ended stream, in which the state is out of date. */
const LOST = "offline";

/** Feeds the tracker with one recording's changes, and skips its other messages. */
class ChangeReader<Status extends ConnectionStatus> {
  readonly #pane: PaneIndex;
  readonly #tracker: DifferenceTracker;
  /** The segments that are not read yet. */
  readonly #segments: JournalSegment<Status>[];
  readonly #streamState: StreamState<Status>;
  #reader: SegmentReader<Status> | undefined;
  #next: JournalEntry<Status> | undefined;

  /** Starts at the oldest change in the journal. */
  constructor(pane: PaneIndex, journal: Journal<Status>, tracker: DifferenceTracker) {
    this.#pane = pane;
    this.#tracker = tracker;
    this.#segments = [...journal.segments];
    this.#streamState = (journal.segments[0]?.streamState ?? journal.streamState).copy();
    tracker.begin(pane, this.#streamState.cluster);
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
    return this.#streamState.status?.type === LOST;
  }

  read(): void {
    const entry = this.#next;
    this.#next = undefined;
    if (entry === undefined) return;
    if ("status" in entry) {
      this.#setStatus(entry.status);
    } else {
      this.#apply(entry.at, entry.decoded);
    }
  }

  #setStatus(status: Status): void {
    if (!this.#streamState.setStatus(status)) return;
    this.#tracker.setDescribed(this.#pane, false);
    for (const node of this.#streamState.cluster.nodes.values()) {
      this.#tracker.change(this.#pane, node, node);
    }
  }

  #apply(at: Instant, all: readonly DecodeResult[]): void {
    for (const decoded of all) {
      this.#streamState.apply(decoded, at, ({ before, after }) =>
        this.#tracker.change(this.#pane, before, after),
      );
      if (decoded.ok && describesNodes(decoded.value)) this.#tracker.setDescribed(this.#pane, true);
    }
  }
}

type PaneIndex = 0 | 1;

/** What a recording says now. Like `compareClusters`, it weighs no claim against earlier terms. */
class TrackedCluster {
  readonly nodes = new Map<string, ClusterNode>();
  readonly claimants = new Set<string>();
  readonly counts = { ...NO_VOTERS };
  isDescribed = false;

  set(uuid: string, node: ClusterNode | undefined): void {
    const before = this.nodes.get(uuid);
    if (before !== undefined) countNode(this.counts, before, -1);
    this.claimants.delete(uuid);

    if (node === undefined) {
      this.nodes.delete(uuid);
    } else {
      this.nodes.set(uuid, node);
      countNode(this.counts, node, 1);
      if (isLeading(node)) this.claimants.add(uuid);
    }
  }
}

/** The nodes whose difference has changed, and whether the difference in leaders has too. */
interface DifferenceChange {
  readonly uuids: readonly string[];
  readonly hasLeaderChange: boolean;
}

const SAME = "";

/**
 * Tracks where two recordings disagree. A change compares only the affected node again. While one
 * recording reports nothing of a node, the last known difference for that node is kept.
 */
class DifferenceTracker {
  readonly #clusters = [new TrackedCluster(), new TrackedCluster()] as const;
  /** The number of nodes that both recordings have. */
  #shared = 0;
  /** For each node that differs, a text with its two statuses, used to notice changes. */
  readonly #differences = new Map<string, string>();
  #leaderDifference = SAME;
  readonly #changed = new Set<string>();

  /** Sets the first state of one recording; before that it reports nothing. */
  begin(pane: PaneIndex, { nodes, isDescribed }: Cluster): void {
    for (const node of nodes.values()) this.change(pane, undefined, node);
    if (isDescribed) this.setDescribed(pane, true);
  }

  /** Updates a node of one recording; `before` or `after` is undefined if it joined or left. */
  change(pane: PaneIndex, before: ClusterNode | undefined, after: ClusterNode | undefined): void {
    const uuid = after?.uuid ?? before?.uuid ?? "";
    const { nodes } = this.#clusters[pane];
    const other = this.#clusters[pane === 0 ? 1 : 0];
    if (nodes.has(uuid) !== (after !== undefined) && other.nodes.has(uuid)) {
      this.#shared += after === undefined ? -1 : 1;
    }
    this.#clusters[pane].set(uuid, after);
    this.#changed.add(uuid);
  }

  /** Sets whether the recording has described its members: only then can a node be missing. */
  setDescribed(pane: PaneIndex, isDescribed: boolean): void {
    const cluster = this.#clusters[pane];
    if (cluster.isDescribed === isDescribed) return;
    cluster.isDescribed = isDescribed;
    for (const { nodes } of this.#clusters) {
      for (const uuid of nodes.keys()) this.#changed.add(uuid);
    }
  }

  /** The differences that changed since the last call; undefined if none did. */
  takeChanges(): DifferenceChange | undefined {
    const [a, b] = this.#clusters;
    // Clusters that share no node can't be compared.
    if (this.#shared === 0 && a.nodes.size > 0 && b.nodes.size > 0) return undefined;

    const uuids: string[] = [];
    for (const uuid of this.#changed) {
      const now = this.#differenceOf(uuid);
      if (now === undefined || now === (this.#differences.get(uuid) ?? SAME)) continue;
      if (now === SAME) {
        this.#differences.delete(uuid);
      } else {
        this.#differences.set(uuid, now);
      }
      uuids.push(uuid);
    }

    this.#changed.clear();
    const led = this.#leaderDifferenceNow();
    const hasLeaderChange = led !== undefined && led !== this.#leaderDifference;
    if (hasLeaderChange) this.#leaderDifference = led;

    return hasLeaderChange || uuids.length > 0 ? { uuids, hasLeaderChange } : undefined;
  }

  /** Describes how a node differs: `SAME` if it doesn't, undefined if one side doesn't know. */
  #differenceOf(uuid: string): string | undefined {
    const [a, b] = this.#clusters;
    const nodes = [a.nodes.get(uuid), b.nodes.get(uuid)] as const;
    if (!nodes.some((node) => node?.isDescribed === true)) return SAME;

    const inA = reportedStatusOf(nodes[0], a.isDescribed);
    const inB = reportedStatusOf(nodes[1], b.isDescribed);
    if (inA === undefined || inB === undefined) return undefined;

    const isOfTerms = inA.term !== undefined && inB.term !== undefined && inA.term !== inB.term;
    if (inA.status === inB.status && !isOfTerms) return SAME;

    const terms = isOfTerms ? ` ${inA.term} ${inB.term}` : "";
    return `${inA.status} ${inB.status}${terms}`;
  }

  #leaderDifferenceNow(): string | undefined {
    const [inA, inB] = this.#clusters.map(({ claimants, counts }) => {
      const { leadership } = assessCounts(counts, claimants.size);
      if (leadership === "unknown") return undefined;
      return JSON.stringify(leadership === "none" ? [] : [...claimants].toSorted());
    });
    if (inA === undefined || inB === undefined) return undefined;
    return inA === inB ? SAME : `${inA} ${inB}`;
  }
}
