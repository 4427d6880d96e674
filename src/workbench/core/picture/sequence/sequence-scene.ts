/**
 * The sequence view as data, in CSS pixels: a lane for each node, an arrow for each event. The
 * composer decides what is drawn; the canvas, the SVG export and the hit test only read it.
 */
import type { RequestNote } from "#viewer/core/event-log/index.ts";
import type { CutName, NodeStatus } from "#viewer/core/cluster/index.ts";
import type { Instant, Size } from "#viewer/core/base/index.ts";
import type { DayShift, Tick } from "../axis/ticks.ts";
import type { TimeWindow } from "../axis/time-window.ts";
import type { LookOf } from "#viewer/core/picture/theme/index.ts";

/** A node's status on its lane. It is `absent` while the node is not in the cluster. */
export type LaneStatus = NodeStatus | "absent";

/** `across`: time runs to the right; `down`: downwards. */
export type SequenceOrientation = "across" | "down";

export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A part of a lane with one status; `begin` and `end` are positions along time. */
export interface LaneSegment {
  readonly begin: number;
  readonly end: number;
  /** The node's status, or `blind` while we had no connection. */
  readonly status: Exclude<LaneStatus, "absent"> | "blind";
  /** The instant at `begin`. */
  readonly since: number;
  /** The status changed at `begin`, and we saw it. */
  readonly isChange: boolean;
}

export interface SequenceLane {
  readonly uuid: string;
  /** Safe to display. */
  readonly name: string;
  /** The name without the prefix and suffix that all names share. */
  readonly shortName: string;
  /** The lane's y if time runs to the right, or its x if time runs down. */
  readonly position: number;
  readonly segments: readonly LaneSegment[];
  /** The node's status at the playhead. */
  readonly status: LaneStatus;
  readonly selected: boolean;
}

/** Bits of `Arrows.flags`. */
export const ARROW_FLAG = {
  /**
   * The latency is unknown, so the arrow is drawn at right angles to the lanes, at the instant of
   * the event.
   */
  noLatency: 1,
  /** The message was not delivered, and its arrow ends in a cross. */
  lost: 2,
  /** The message arrived, and refuses a vote. */
  refused: 4,
  reply: 8,
  /** The message goes from a node to itself. */
  self: 16,
  /** The arrow stands for several events. */
  bundle: 32,
  selected: 64,
  /**
   * Set together with `lost` if the receiver did not accept the message. The arrow looks the same,
   * but its description differs.
   */
  undelivered: 128,
} as const;

/** Parallel arrays; the first `count` entries of each are arrows, ordered by their instants. */
export type Arrows = ReturnType<typeof createArrows>;

export function createArrows(capacity = 0) {
  return {
    count: 0,
    x1: new Float32Array(capacity),
    y1: new Float32Array(capacity),
    x2: new Float32Array(capacity),
    y2: new Float32Array(capacity),
    /** The id of the arrow's kind in the event log's `kinds`. */
    kind: new Uint16Array(capacity),
    flags: new Uint8Array(capacity),
    /** The number of events that the arrow stands for. */
    repeats: new Uint32Array(capacity),
    /** The sequence number of the arrow's first event. */
    seq: new Float64Array(capacity),
    /** The instants of the arrow's first and last event. */
    first: new Float64Array(capacity),
    last: new Float64Array(capacity),
    /**
     * The latency in milliseconds, averaged if the arrow stands for several events; 0 if unknown.
     */
    latency: new Float32Array(capacity),
    /** The indexes of the sender's and the receiver's lane. */
    source: new Uint32Array(capacity),
    target: new Uint32Array(capacity),
    /** The number of matching events, whether drawn or not. */
    events: 0,
    /** The number of events that are not drawn, because there are too many arrows. */
    leftOut: 0,
  };
}

/** A text beside a lane. */
export interface LaneWord {
  readonly text: string;
  /** The left end of the text at half its height; the right end if `isLeft`. */
  readonly x: number;
  readonly y: number;
  readonly isLeft: boolean;
  /** The status or tone whose colour the text has; undefined for missing heartbeats. */
  readonly status: LaneSegment["status"] | RequestNote["tone"] | undefined;
}

/** The time in which a node received no heartbeat: a line beside its lane. */
export interface SilenceLine {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

export interface LaneRemarks {
  readonly words: readonly LaneWord[];
  readonly silences: readonly SilenceLine[];
}

export interface FlyingMessage {
  readonly x: number;
  readonly y: number;
  /** The id of the message's kind in the event log's `kinds`. */
  readonly kind: number;
}

export interface SequenceScene {
  readonly size: Size;
  readonly orientation: SequenceOrientation;
  /** The area of lanes and arrows, without names and time labels. */
  readonly plot: Rect;
  readonly window: TimeWindow;
  readonly lanes: readonly SequenceLane[];
  /** Cuts a short name further, if it is still too wide. */
  readonly cutName: CutName;
  readonly spacing: number;
  readonly ticks: readonly (Tick & { readonly position: number })[];
  readonly arrows: Arrows;
  /** What happens on the lanes, in words. */
  readonly remarks: LaneRemarks;
  /** The playhead's position along time, and its time; undefined while live. */
  readonly playhead: { readonly position: number; readonly label: string } | undefined;
  /** The messages in flight at the playhead; none while live. */
  readonly inFlight: readonly FlyingMessage[];
  /** The position of `liveTime`: nothing is known after it. */
  readonly livePosition: number;
  readonly liveTime: Instant;
  readonly dayShift: DayShift;
  readonly kindName: (kind: number) => string;
  /** The details of an event as they were sent, if they say more than its kind. */
  readonly labelAt: (seq: number) => string | undefined;
  readonly lookOf: LookOf;
  readonly nameOf: (lane: number) => string;
}

/** Makes room for `capacity` arrows. If the arrays have to grow, their contents are lost. */
export function ensureCapacity(arrows: Arrows, capacity: number): void {
  if (arrows.x1.length >= capacity) return;
  Object.assign(arrows, createArrows(Math.max(256, capacity * 2)));
}
