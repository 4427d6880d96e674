/** Reads each node's status over time, and the gaps in the connection, from a growing timeline. */
import { type Instant, START, firstIndexWhere, compareNames } from "../../base/index.ts";
import { type ClusterNode, type NodeStatus, nameOf, statusOf } from "../../stream/cluster/index.ts";
import {
  type ClusterSnapshot,
  type InitialMembers,
  type Note,
  type Timeline,
  TimelineCursor,
  type TimelineListener,
} from "../../stream/timeline/index.ts";
import type { TimeWindow } from "../axis/time-window.ts";

/** `absent`: not in the cluster. */
export type LaneStatus = NodeStatus | "absent";

/** The node had `statuses[i]` from `since[i]` until `since[i + 1]`. */
export interface NodeHistory {
  readonly uuid: string;
  /** The latest one, safe to display. */
  readonly name: string;
  readonly since: readonly number[];
  readonly statuses: readonly LaneStatus[];
}

/** The time without a connection. */
export interface ObservationGap {
  readonly begin: Instant;
  /** Undefined while it lasts. */
  readonly end?: Instant;
}

export interface NodeHistories {
  /** Reads the new records. `known`: the cluster at some instant of this timeline. */
  catchUp(known: ClusterSnapshot): void;
  readonly nodes: ReadonlyMap<string, NodeHistory>;
  readonly gaps: readonly ObservationGap[];
  /** Where the known history begins. */
  readonly from: Instant;
  /** Grows with every change. */
  readonly version: number;
}

/** After more changes than this, the histories start again from what the timeline remembers. */
const CHANGES_LIMIT = 100_000;

export function createNodeHistories(timeline: Timeline): NodeHistories {
  return new NodeHistoryReader(timeline);
}

interface GrowingHistory {
  readonly uuid: string;
  name: string;
  readonly since: number[];
  readonly statuses: LaneStatus[];
}

class NodeHistoryReader implements NodeHistories, TimelineListener {
  readonly #cursor: TimelineCursor;
  #nodes = new Map<string, GrowingHistory>();
  #gaps: ObservationGap[] = [];
  #version = 0;
  #changes = 0;

  constructor(timeline: Timeline) {
    this.#cursor = new TimelineCursor(timeline, this);
  }

  get nodes(): ReadonlyMap<string, NodeHistory> {
    return this.#nodes;
  }

  get gaps(): readonly ObservationGap[] {
    return this.#gaps;
  }

  get from(): Instant {
    return this.#cursor.from;
  }

  get version(): number {
    return this.#version;
  }

  catchUp(snapshot: ClusterSnapshot): void {
    if (this.#changes > CHANGES_LIMIT) this.#cursor.restart(snapshot);
    this.#cursor.catchUp(snapshot);
  }

  onRestart({ from, nodes }: InitialMembers): void {
    this.#nodes = new Map();
    this.#gaps = [];
    this.#changes = 0;
    this.#version += 1;
    for (const node of nodes.values()) {
      const history = this.#historyOf(node);
      // It was a member at the oldest record; its earlier status is not known.
      if (from > START) addStatus(history, -Infinity, "unknown");
      addStatus(history, from, statusOf(node));
      this.#changes += 2;
    }
  }

  onNote(note: Note): void {
    this.#version += 1;
    if (note.type === "connection") {
      const last = this.#gaps.at(-1);
      const isBlind = last !== undefined && last.end === undefined;
      if (note.state === "open" && isBlind) {
        this.#gaps[this.#gaps.length - 1] = { ...last, end: note.at };
        this.#markUnknown(note.at);
      } else if (note.state !== "open" && !isBlind) this.#gaps.push({ begin: note.at });
      return;
    }
    const { at, before, after } = note.change;
    const node = after ?? before;
    if (node === undefined) return;
    const history = this.#historyOf(node);
    this.#changes += 1;
    if (after === undefined) addStatus(history, at, "absent");
    else {
      history.name = nameOf(after);
      addStatus(history, at, statusOf(after));
    }
  }

  onSilence(begin: Instant, end: Instant): void {
    const last = [...this.#nodes.values()].map((node) => [node, node.statuses.at(-1)] as const);
    this.#version += 1;
    // Just after the last message, whose changes stay.
    this.#markUnknown(Math.min(end, Math.max(begin + 1, this.from)));
    for (const [node, status] of last) if (status !== undefined) addStatus(node, end, status);
  }

  /** On a new connection nothing is known until it is reported again. */
  #markUnknown(at: number): void {
    for (const history of this.#nodes.values()) {
      const last = history.statuses.at(-1);
      if (last !== "absent" && last !== "ghost") addStatus(history, at, "unknown");
    }
  }

  #historyOf(node: ClusterNode): GrowingHistory {
    let history = this.#nodes.get(node.uuid);
    if (history === undefined) {
      history = { uuid: node.uuid, name: nameOf(node), since: [], statuses: [] };
      this.#nodes.set(node.uuid, history);
    }
    return history;
  }
}

/** A status that lasted no time is replaced. */
function addStatus({ since, statuses }: GrowingHistory, at: number, next: LaneStatus): void {
  if (since.at(-1) === at) {
    since.pop();
    statuses.pop();
  }
  if (statuses.at(-1) === next) return;
  since.push(at);
  statuses.push(next);
}

/** The status at an instant; `absent` before the node was first mentioned. */
export function statusAt({ since, statuses }: NodeHistory, at: Instant): LaneStatus {
  return statuses[lastIndexUpTo(since, at)] ?? "absent";
}

/** How often the status changed in a range of time. */
export function changesIn({ since }: NodeHistory, { from, to }: TimeWindow): number {
  return lastIndexUpTo(since, to) - Math.max(0, lastIndexUpTo(since, from));
}

/** The index of the last entry at or before the instant; -1 if there is none. */
export function lastIndexUpTo(since: readonly number[], at: number): number {
  return firstIndexWhere(0, since.length, (index) => (since[index] ?? 0) > at) - 1;
}

export function uuidsByName(histories: NodeHistories): readonly string[] {
  return [...histories.nodes.values()]
    .toSorted((a, b) => compareNames(a.name, b.name) || (a.uuid < b.uuid ? -1 : 1))
    .map(({ uuid }) => uuid);
}
