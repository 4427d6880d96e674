/** Reads a growing timeline into the tape's lanes: each node's status over time, and who led. */
import { type Instant, START, instant, compareNames } from "../../base/index.ts";
import {
  type ClusterChange,
  type Cluster,
  type ClusterNode,
  EMPTY_CLUSTER,
  nameOf,
} from "../../stream/cluster/index.ts";
import {
  type ClusterSnapshot,
  type InitialMembers,
  type Note,
  type Timeline,
  TimelineCursor,
  type TimelineListener,
  instantOf,
} from "../../stream/timeline/index.ts";
import { type TapeLane, LEADERS, type LeadershipTrack } from "./tape-lane.ts";
import { Track } from "./track.ts";
import { ABSENT, STATUS_BY_PRIORITY, statusCodeOf, withoutCutOff } from "./status-codes.ts";

export interface Tape {
  /**
   * Reads the new records. `known` may be older than the timeline's end; before `least` nothing can
   * be shown, even if the timeline goes back further.
   */
  catchUp(known: ClusterSnapshot, least?: Instant): void;
  /** Sorted by name. */
  readonly lanes: readonly TapeLane[];
  readonly leadership: LeadershipTrack;
  laneOf(uuid: string): TapeLane | undefined;
  /** Where the known history begins. */
  readonly from: Instant;
  /** There were records before `from`, which are forgotten. */
  readonly isForgotten: boolean;
  /** The cluster at the end of the timeline. */
  readonly known: ClusterSnapshot;
  /** Grows when changes are read or forgotten. */
  readonly version: number;
  readonly timeline: Timeline;
}

const LEADER = STATUS_BY_PRIORITY.indexOf("leader");
const UNKNOWN = STATUS_BY_PRIORITY.indexOf("unknown");

export function createTape(timeline: Timeline): Tape {
  return new TimelineTape(timeline);
}

class TimelineTape implements Tape, TimelineListener {
  readonly timeline: Timeline;
  readonly #cursor: TimelineCursor;
  #lanes = new Map<string, TapeLane>();
  #sorted: readonly TapeLane[] | undefined;
  leadership: LeadershipTrack = new Track();
  readonly #leading = new Set<string>();
  /** The latest description of each node. */
  #nodes = new Map<string, ClusterNode>();
  #cluster: Cluster = EMPTY_CLUSTER;
  /** The numbers of the notes in the timeline, from `#notesHead` on. */
  #notes: number[] = [];
  #notesHead = 0;
  #first = -1;
  #lastRenamed: Cluster | undefined;
  #lastCompared: Cluster | undefined;
  from: Instant = START;
  version = 0;

  constructor(timeline: Timeline) {
    this.timeline = timeline;
    this.#cursor = new TimelineCursor(timeline, this);
  }

  get lanes(): readonly TapeLane[] {
    this.#sorted ??= [...this.#lanes.values()].toSorted(byName);
    return this.#sorted;
  }

  laneOf(uuid: string): TapeLane | undefined {
    return this.#lanes.get(uuid);
  }

  get isForgotten(): boolean {
    return this.#first > 0 || this.from > this.timeline.begin;
  }

  get known(): ClusterSnapshot {
    return { cluster: this.#cluster, until: this.timeline.next };
  }

  catchUp(known: ClusterSnapshot, least = -Infinity as Instant): void {
    const { timeline } = this;
    if (!this.#cursor.catchUp(known)) {
      this.#cursor.restart(known);
      this.#cursor.catchUp(known);
    }
    this.#forget(least);
    const isNow = known.until >= timeline.next;
    if (isNow && known.cluster !== this.#lastCompared) this.#compare(known.cluster);
    if (known.cluster !== this.#lastRenamed) this.#renameAll(known.cluster);
  }

  onRestart({ seq, from, nodes }: InitialMembers): void {
    this.#lanes = new Map();
    this.#sorted = undefined;
    this.leadership = new Track();
    this.#leading.clear();
    this.#nodes = new Map(nodes);
    this.#cluster = { ...EMPTY_CLUSTER, nodes: this.#nodes, isDescribed: true };
    this.#notes = [];
    this.#notesHead = 0;
    this.#first = seq;
    this.#lastRenamed = undefined;
    this.#lastCompared = undefined;
    this.from = from;
    this.version += 1;
    for (const node of nodes.values()) this.#setStatus(node.uuid, from, node);
  }

  onNote(note: Note, seq: number): void {
    const at = this.timeline.columns.at[this.timeline.indexOf(seq)] ?? 0;
    this.#notes.push(seq);
    this.version += 1;
    if (note.type === "change") this.#change(at, note.change);
    else if (note.state === "open") this.#markUnknown(at);
  }

  onSilence(begin: Instant, end: Instant, seq: number): void {
    const last = [...this.#lanes.values()].map(({ uuid, track }) => {
      const index = track.length - 1;
      return { uuid, track, code: track.codeOf(index), term: track.factOf(index) };
    });
    this.#notes.push(seq);
    this.version += 1;
    // Just after the last message, whose changes stay.
    this.#markUnknown(Math.min(end, Math.max(begin + 1, this.from)));
    for (const { uuid, track, code, term } of last) {
      track.add(end, code, term);
      this.#setLeading(uuid, end, code);
    }
  }

  /** On a new connection nothing is known until it is reported again. */
  #markUnknown(at: number): void {
    for (const { uuid, track } of this.#lanes.values()) {
      if (track.codeOf(track.length - 1) === ABSENT) continue;
      track.add(at, UNKNOWN, undefined);
      this.#setLeading(uuid, at, UNKNOWN);
    }
  }

  #change(at: number, { before, after }: ClusterChange): void {
    const uuid = after?.uuid ?? before?.uuid ?? "";
    if (before !== undefined) this.#correct(before);
    this.#setStatus(uuid, at, after);
    const lane = this.#lanes.get(uuid);
    const newest = after ?? before;
    if (lane !== undefined && newest !== undefined) this.#rename(lane, nameOf(newest));
    if (after === undefined) this.#nodes.delete(uuid);
    else this.#nodes.set(uuid, { ...after, isStale: false });
  }

  /** Adds what the timeline has no record of: a term that arrived late. */
  #correct(node: ClusterNode): void {
    const track = this.#lanes.get(node.uuid)?.track;
    if (track === undefined || node.isStale) return;
    const last = track.length - 1;
    const term = termOf(node);
    if (
      term === undefined ||
      withoutCutOff(track.codeOf(last)) !== LEADER ||
      track.factOf(last) === term
    )
      return;
    track.replaceLastFact(term);
  }

  #setStatus(uuid: string, at: number, node: ClusterNode | undefined): void {
    let lane = this.#lanes.get(uuid);
    const code = statusCodeOf(node);
    if (lane === undefined) {
      if (node === undefined || code === ABSENT) return;
      lane = { uuid, name: nameOf(node), track: new Track() };
      this.#lanes.set(uuid, lane);
      this.#sorted = undefined;
    }
    lane.track.add(at, code, node === undefined ? undefined : termOf(node));
    this.#drop(lane);
    this.#setLeading(uuid, at, code);
  }

  /** A leader that is cut off leads nobody. */
  #setLeading(uuid: string, at: number, code: number): void {
    if (code === LEADER) this.#leading.add(uuid);
    else if (!this.#leading.delete(uuid)) return;
    const [sole] = this.#leading;
    if (sole === undefined) this.leadership.add(at, LEADERS.none, undefined);
    else if (this.#leading.size > 1) this.leadership.add(at, LEADERS.several, undefined);
    else this.leadership.add(at, LEADERS.one, sole);
  }

  #forget(least: Instant): void {
    const { timeline } = this;
    let first = Math.max(this.#first, timeline.first);
    for (; this.#notesHead < this.#notes.length; this.#notesHead += 1) {
      const seq = this.#notes[this.#notesHead] ?? 0;
      if (timeline.noteAt(seq) !== undefined) break;
      first = Math.max(first, seq + 1);
    }
    if (this.#notesHead > this.#notes.length / 2) {
      this.#notes = this.#notes.slice(this.#notesHead);
      this.#notesHead = 0;
    }
    const from = instant(Math.max(instantOf(timeline, first), least));
    if (first === this.#first && from === this.from) return;
    this.#first = first;
    this.from = from;
    this.leadership.forgetBefore(this.from);
    for (const lane of this.#lanes.values()) {
      lane.track.forgetBefore(this.from);
      this.#drop(lane);
    }
    this.version += 1;
  }

  /** Removes a lane whose node was never in the cluster in the known history. */
  #drop({ uuid, track }: TapeLane): void {
    if (track.length !== 1 || track.codeOf(0) !== ABSENT) return;
    this.#lanes.delete(uuid);
    this.#sorted = undefined;
  }

  /** Only for a cluster at the end of the timeline. */
  #compare(cluster: Cluster): void {
    this.#lastCompared = cluster;
    for (const node of cluster.nodes.values()) this.#correct(node);
  }

  #renameAll(cluster: Cluster): void {
    this.#lastRenamed = cluster;
    for (const lane of this.#lanes.values()) {
      const node = cluster.nodes.get(lane.uuid);
      if (node !== undefined) this.#rename(lane, nameOf(node));
    }
  }

  #rename(lane: TapeLane, name: string): void {
    if (name === lane.name) return;
    lane.name = name;
    this.#sorted = undefined;
  }
}

function termOf(node: ClusterNode): number | undefined {
  return withoutCutOff(statusCodeOf(node)) === LEADER ? node.raft?.term : undefined;
}

function byName(a: TapeLane, b: TapeLane): number {
  return compareNames(a.name, b.name) || (a.uuid < b.uuid ? -1 : 1);
}
