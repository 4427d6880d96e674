/**
 * Composes the sequence view from the event log, the time window, the nodes and the search. Its
 * only state is caches.
 */
import { type CutName, nameCutter } from "#viewer/core/cluster/index.ts";
import { type DayShift, clockText, ticksOf } from "../axis/ticks.ts";
import { type Instant, type Size, instant } from "#viewer/core/base/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import {
  type SequenceAxes,
  ArrowComposer,
  flightWindow,
  messagesInFlight,
} from "./compose-arrows.ts";
import type { EventLogHistory } from "../../history/intake/index.ts";
import { LastHeartbeats, composeRemarks } from "./lane-words.ts";
import { RequestIndex } from "./request-index.ts";
import { type LaneInput, sequenceLaneOf, positionAt, laneSpacing } from "./sequence-lanes.ts";
import type { EventMatcher } from "./event-matcher.ts";
import {
  type Arrows,
  type SequenceScene,
  type SequenceOrientation,
  type Rect,
  createArrows,
} from "./sequence-scene.ts";
import { type TimeWindow, spanOf } from "../axis/time-window.ts";
import { looksOf } from "#viewer/core/picture/theme/index.ts";

export interface SequenceInput {
  readonly eventLog: EventLog;
  readonly history: EventLogHistory;
  /** The uuids of the nodes that have a lane, in order. */
  readonly order: readonly string[];
  readonly window: TimeWindow;
  readonly size: Size;
  readonly orientation: SequenceOrientation;
  /** How far the lanes are scrolled, in pixels. */
  readonly scrolled: number;
  readonly matcher: EventMatcher;
  readonly selectedNode: string | undefined;
  /** The sequence number of the selected event. */
  readonly selectedEvent: number | undefined;
  readonly liveTime: Instant;
  readonly playheadTime: Instant;
  /** Turns instants into times of day. Without it, times count from the beginning of the source. */
  readonly dayShift?: DayShift;
  /** The nodes' names by uuid, without the prefix and suffix that all share. */
  readonly shortNames?: ReadonlyMap<string, string>;
  readonly cutName?: CutName;
}

/** Space for names and time labels beside the plot. */
const MARGINS = {
  across: { left: 116, top: 26, right: 12, bottom: 8 },
  down: { left: 92, top: 48, right: 8, bottom: 8 },
} as const;
/** The least distance between time labels. */
const TICK_PX = { across: 96, down: 48 } as const;

export function plotOf({ width, height }: Size, orientation: SequenceOrientation): Rect {
  const { left, top, right, bottom } = MARGINS[orientation];
  return {
    x: left,
    y: top,
    width: Math.max(1, width - left - right),
    height: Math.max(1, height - top - bottom),
  };
}

export function axesOf(
  input: Pick<SequenceInput, "window" | "size" | "orientation" | "order" | "scrolled">,
): SequenceAxes {
  const { orientation, window, order, scrolled } = input;
  const plot = plotOf(input.size, orientation);
  const isAcross = orientation === "across";
  const [along, across] = isAcross ? [plot.width, plot.height] : [plot.height, plot.width];
  const low = isAcross ? plot.y : plot.x;
  const spacing = laneSpacing(order.length, across, orientation);

  return {
    orientation,
    from: window.from,
    origin: isAcross ? plot.x : plot.y,
    msPerPx: spanOf(window) / along,
    firstLane: low + spacing / 2 - scrolled,
    spacing,
    low,
    high: low + across,
  };
}

export interface SequenceComposer {
  /** Composes the whole sequence view. The scene's arrays are reused by the next call. */
  compose(input: SequenceInput): SequenceScene;
  /** Composes the sequence view without its arrows. */
  composeGround(input: SequenceInput): SequenceScene;
  /** Writes the arrows of `range` into `arrows`. The range may lie outside the window. */
  composeArrows(arrows: Arrows, input: SequenceInput, axes: SequenceAxes, range: TimeWindow): void;
}

/** Creates a composer that is bound to one event log. */
export function createSequenceComposer(eventLog: EventLog): SequenceComposer {
  const composer = new ArrowComposer();
  const arrows = createArrows();
  const none = createArrows();
  const flying = createArrows();
  const heartbeats = new LastHeartbeats(eventLog);
  const requests = new RequestIndex(eventLog);
  let lanes = new Int32Array(0);
  let order: readonly string[] | undefined;
  let known = 0;

  /**
   * Maps each node's id in the event log to its lane. The map is rebuilt only when the lanes or the
   * known nodes change.
   */
  const lanesOf = (input: SequenceInput): Int32Array => {
    const { uuids } = eventLog;
    if (input.order === order && uuids.size === known) return lanes;

    lanes = new Int32Array(uuids.size).fill(-1);
    for (const [lane, uuid] of input.order.entries()) {
      const id = uuids.find(uuid);
      if (id !== undefined) lanes[id] = lane;
    }

    order = input.order;
    known = uuids.size;
    return lanes;
  };

  const composeArrows = (
    into: Arrows,
    input: SequenceInput,
    axes: SequenceAxes,
    range: TimeWindow,
  ): void => {
    const { matcher, selectedEvent: selected } = input;
    composer.compose(into, { eventLog, matcher, laneOf: lanesOf(input), axes, range, selected });
  };

  const composeScene = (input: SequenceInput, drawn: Arrows): SequenceScene => {
    const scene = composeLanesAndAxis(input, drawn);
    const { playheadTime } = input;
    const remarks = composeRemarks(
      scene,
      heartbeats,
      requests.within(input.window),
      input.history.tracks.hasTerms,
    );
    if (scene.playhead === undefined) return { ...scene, remarks };
    composeArrows(flying, input, axesOf(input), flightWindow(eventLog, playheadTime));
    return { ...scene, remarks, inFlight: messagesInFlight(eventLog, flying, playheadTime) };
  };

  return {
    composeArrows,
    composeGround: (input) => composeScene(input, none),
    compose(input) {
      composeArrows(arrows, input, axesOf(input), input.window);
      return composeScene(input, arrows);
    },
  };
}

/**
 * Composes the lanes, the time axis and the playhead. The scene has no remarks and no messages in
 * flight yet.
 */
export function composeLanesAndAxis(
  input: SequenceInput,
  arrows: Arrows = createArrows(),
): SequenceScene {
  const { window, size, orientation, order, history, eventLog, selectedNode } = input;
  const { liveTime, playheadTime, dayShift, shortNames } = input;
  const axes = axesOf(input);
  const plot = plotOf(size, orientation);
  const along = orientation === "across" ? plot.width : plot.height;

  const laneInput: LaneInput = {
    window,
    begin: axes.origin,
    end: axes.origin + along,
    gaps: history.tracks.gaps,
    tracksFrom: history.tracksFrom,
    liveTime,
    playheadTime,
  };

  const { spacing } = axes;
  const first = Math.max(0, Math.floor((axes.low - axes.firstLane) / spacing));
  const last = Math.min(order.length, Math.ceil((axes.high - axes.firstLane) / spacing) + 1);

  const lanes = order.slice(first, last).flatMap((uuid, i) => {
    const node = history.tracks.nodes.get(uuid);
    const place = axes.firstLane + (first + i) * spacing;
    if (node === undefined) return [];
    return [sequenceLaneOf(node, place, uuid === selectedNode, shortNames?.get(uuid), laneInput)];
  });

  const apart = (spanOf(window) / Math.max(1, along)) * TICK_PX[orientation];
  const ticks = ticksOf(window.from, window.to, apart, dayShift).map((tick) => ({
    ...tick,
    position: positionAt(laneInput, tick.at),
  }));

  return {
    size,
    orientation,
    plot,
    window,
    lanes,
    spacing,
    ticks,
    arrows,
    remarks: { words: [], silences: [] },
    playhead:
      playheadTime < liveTime
        ? { position: positionAt(laneInput, playheadTime), label: tenthsOf(playheadTime, dayShift) }
        : undefined,
    inFlight: [],
    livePosition: positionAt(laneInput, Math.min(liveTime, window.to)),
    liveTime: instant(liveTime),
    dayShift,
    cutName: input.cutName ?? nameCutter(() => lanes.map((lane) => lane.shortName)),
    kindName: (kind) => eventLog.kinds.textOf(kind),
    labelAt: (seq) => eventLog.labelAt(seq),
    lookOf: looksOf(eventLog.kinds),
    nameOf: (lane) => history.tracks.nodes.get(order[lane] ?? "")?.name ?? "",
  };
}

/**
 * Formats an instant to a tenth of a second: “14:31:49.8”. It is cut, not rounded, so that it never
 * shows a time that has not come.
 */
function tenthsOf(at: Instant, dayShift: DayShift): string {
  return clockText(at, dayShift).slice(0, -2);
}
