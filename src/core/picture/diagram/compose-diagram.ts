/** Composes the diagram from timeline, window, nodes and search. It keeps only caches. */
import { type CutName, nameCutter } from "../../stream/cluster/index.ts";
import { type DayShift, clockOf, ticksOf } from "../axis/ticks.ts";
import { type Instant, type Size, instant } from "../../base/index.ts";
import type { Timeline } from "../../stream/timeline/index.ts";
import {
  type DiagramAxes,
  ArrowComposer,
  flightWindow,
  messagesInFlight,
} from "./compose-arrows.ts";
import type { TimelineHistory } from "../../history/fold/index.ts";
import { LastHeartbeats, composeRemarks } from "./lane-words.ts";
import { type LaneInput, diagramLaneOf, positionAt, laneSpacing } from "./diagram-lanes.ts";
import type { EventMatcher } from "./event-matcher.ts";
import {
  type Arrows,
  type DiagramScene,
  type DiagramOrientation,
  type Rect,
  createArrows,
} from "./diagram-scene.ts";
import { type TimeWindow, spanOf } from "../axis/time-window.ts";

export interface DiagramInput {
  readonly timeline: Timeline;
  readonly history: TimelineHistory;
  /** The uuids of the nodes that have a lane, in order. */
  readonly order: readonly string[];
  readonly window: TimeWindow;
  readonly size: Size;
  readonly orientation: DiagramOrientation;
  /** How far the lanes are scrolled, in pixels. */
  readonly scrolled: number;
  readonly matcher: EventMatcher;
  readonly selectedNode: string | undefined;
  /** The sequence number of the selected event. */
  readonly selectedEvent: number | undefined;
  readonly liveTime: Instant;
  readonly playheadTime: Instant;
  /** Turns instants into times of day; without it times count from the beginning. */
  readonly dayShift?: DayShift;
  /** By uuid: names without what all of them have in common. */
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

export function plotOf({ width, height }: Size, orientation: DiagramOrientation): Rect {
  const { left, top, right, bottom } = MARGINS[orientation];
  return {
    x: left,
    y: top,
    width: Math.max(1, width - left - right),
    height: Math.max(1, height - top - bottom),
  };
}

export function axesOf(
  input: Pick<DiagramInput, "window" | "size" | "orientation" | "order" | "scrolled">,
): DiagramAxes {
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

export interface DiagramComposer {
  /** The whole diagram. The scene's arrays are reused. */
  compose(input: DiagramInput): DiagramScene;
  /** The diagram without arrows. */
  composeGround(input: DiagramInput): DiagramScene;
  /** The arrows of `range`, which may be outside of the window. */
  composeArrows(arrows: Arrows, input: DiagramInput, axes: DiagramAxes, range: TimeWindow): void;
}

/** One composer serves one timeline. */
export function createDiagramComposer(timeline: Timeline): DiagramComposer {
  const composer = new ArrowComposer();
  const arrows = createArrows();
  const none = createArrows();
  const flying = createArrows();
  const heartbeats = new LastHeartbeats(timeline);
  let lanes = new Int32Array(0);
  let order: readonly string[] | undefined;
  let known = 0;

  /** Lanes by the numbers of uuids; computed again only when there are new lanes or uuids. */
  const lanesOf = (input: DiagramInput): Int32Array => {
    const { uuids } = timeline;
    if (input.order === order && uuids.size === known) return lanes;
    lanes = new Int32Array(uuids.size).fill(-1);
    for (const [lane, uuid] of input.order.entries()) {
      const id = uuids.find(uuid);
      if (id !== undefined) lanes[id] = lane;
    }
    ({ order } = input);
    known = uuids.size;
    return lanes;
  };

  const composeArrows = (
    into: Arrows,
    input: DiagramInput,
    axes: DiagramAxes,
    range: TimeWindow,
  ): void => {
    const { matcher, selectedEvent: selected } = input;
    composer.compose(into, { timeline, matcher, laneOf: lanesOf(input), axes, range, selected });
  };

  const composeScene = (input: DiagramInput, drawn: Arrows): DiagramScene => {
    const scene = groundOf(input, drawn);
    const { playheadTime } = input;
    const remarks = composeRemarks(scene, heartbeats);
    if (scene.playhead === undefined) return { ...scene, remarks };
    composeArrows(flying, input, axesOf(input), flightWindow(timeline, playheadTime));
    return { ...scene, remarks, inFlight: messagesInFlight(timeline, flying, playheadTime) };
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

/** The diagram without words and messages in flight. */
export function groundOf(input: DiagramInput, arrows: Arrows = createArrows()): DiagramScene {
  const { window, size, orientation, order, history, timeline, selectedNode } = input;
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
    return [diagramLaneOf(node, place, uuid === selectedNode, shortNames?.get(uuid), laneInput)];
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
    kindName: (kind) => timeline.kinds.textOf(kind),
    nameOf: (lane) => history.tracks.nodes.get(order[lane] ?? "")?.name ?? "",
  };
}

/** “14:31:49.8”: cut, not rounded, so that it never shows a time that has not come. */
function tenthsOf(at: Instant, dayShift: DayShift): string {
  return clockOf(at, dayShift).slice(0, -2);
}
