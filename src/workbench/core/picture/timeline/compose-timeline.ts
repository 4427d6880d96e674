/** Composes the timeline. The cost depends on columns and nodes, not on how much happened. */
import { type CutName, nameCutter } from "#viewer/core/cluster/index.ts";
import { type DayShift, clockText, ticksOf } from "../axis/ticks.ts";
import { type TimeWindow, spanOf } from "../axis/time-window.ts";
import type { Size } from "#viewer/core/base/index.ts";
import { composeBand, withoutOverlap } from "./compose-band.ts";
import { composeProblemBands } from "./compose-problems.ts";
import { NO_PROBLEMS, type TimelineProblems } from "./timeline-problems.ts";
import { type Timeline, topPriorityCode } from "./read-timeline.ts";
import { STATUS_BY_PRIORITY } from "../../history/detect/tracks/index.ts";
import { type TimelineColumns, columnsOf, forEachRun, xOf } from "./timeline-columns.ts";
import type { TimelineIncidents } from "./timeline-incidents.ts";
import { type ChosenRow, rowsOf } from "./timeline-rows.ts";
import {
  type LaneRuns,
  type PixelRange,
  type TimelineScene,
  addRun,
  type BandBar,
} from "./timeline-scene.ts";

/** An instant that the viewer named. */
export interface TimelineMarker {
  readonly at: number;
  readonly name: string;
  /** When two recordings are compared, the one that the marker belongs to. */
  readonly recording?: "A" | "B";
}

export interface TimelineRange {
  readonly begin: number;
  readonly end: number;
}

/**
 * A time in which a node reported nothing itself, so that what is shown of it comes from other
 * nodes.
 */
export interface NodeGap extends TimelineRange {
  readonly uuid: string;
}

export interface TimelineInput {
  readonly timeline: Timeline;
  readonly incidents: TimelineIncidents;
  readonly problems?: TimelineProblems;
  readonly window: TimeWindow;
  readonly size: Size;
  readonly liveTime: number;
  /** If the source has fallen silent, the last instant at which the statuses were known. */
  readonly confirmedTime?: number | undefined;
  /** False for a recording, whose newest instant is its end and not “now”. */
  readonly hasNow?: boolean;
  /** The instant in view; undefined while live. */
  readonly playhead?: number | undefined;
  readonly markers: readonly TimelineMarker[];
  readonly timeRange?: TimelineRange | undefined;
  readonly loop?: TimelineRange | undefined;
  /** The instant under the pointer. */
  readonly hover?: number | undefined;
  readonly dayShift?: DayShift;
  readonly gaps?: readonly NodeGap[] | undefined;
  readonly groups?: TimelineGroups | undefined;
  /** The nodes' shortened names, by uuid. */
  readonly shortNames?: ReadonlyMap<string, string> | undefined;
  readonly cutName?: CutName;
}

const NOT_KNOWN = STATUS_BY_PRIORITY.indexOf("unknown");
/** A timeline that is narrower than this many pixels gives the names less space. */
const NARROW = 520;
const TICKS_APART = 100;
const BAND_PX = 20;
const GAP_PX = 4;
const AXIS_PX = 20;
/**
 * If the band is shown alone, the lines of “now” and of the playhead extend this far above and
 * below it.
 */
const OVERHANG_PX = 2;

/** Whether the timeline is too low for an axis, and so shows only the band of leaders. */
const isBandOnly = ({ height }: Size): boolean => height < BAND_PX + GAP_PX + AXIS_PX;

function stripsOf(size: Size): Pick<TimelineScene, "band" | "lanes" | "axis"> {
  const { height } = size;
  if (isBandOnly(size)) {
    const band = { y: OVERHANG_PX, height: height - 2 * OVERHANG_PX };
    // Let `lanes` be the band too, so that markers and time ranges, which are drawn over the lanes,
    // still show.
    return { band, lanes: band, axis: { y: height, height: 0 } };
  }

  return {
    band: { y: 0, height: BAND_PX },
    lanes: { y: BAND_PX + GAP_PX, height: height - BAND_PX - GAP_PX - AXIS_PX },
    axis: { y: height - AXIS_PX, height: AXIS_PX },
  };
}

/**
 * Divides the timeline's width: `left` pixels for the names, and one column for each remaining
 * pixel.
 */
export function measureTimeline(size: Size): { readonly left: number; readonly columns: number } {
  const { width } = size;
  const left = isBandOnly(size) ? 0 : width < NARROW ? 68 : 80;
  return { left, columns: Math.max(1, Math.floor(width) - left) };
}

/** Composes the timeline into `scene`, overwriting it and reusing its arrays. */
export function composeTimeline(scene: TimelineScene, view: TimelineInput): void {
  const { timeline, window, size, liveTime, dayShift, shortNames } = view;
  const { incidents, problems = NO_PROBLEMS, hasNow = true } = view;
  const { left, columns: count } = measureTimeline(size);
  const columns = columnsOf(window, count, timeline.from, liveTime);
  const x = (at: number): number => left + xOf(columns, at);
  scene.size = size;
  scene.left = left;
  scene.columns = count;
  Object.assign(scene, stripsOf(size));
  const lanes = isBandOnly(size) ? [] : timeline.lanes;
  const rows = rowsOf(lanes, columns, scene.lanes, problems, (uuid) => shortNames?.get(uuid));
  scene.rows = rows.map(({ row }) => row);
  const { confirmedTime = liveTime } = view;
  const known = columnsOf(window, count, timeline.from, Math.min(confirmedTime, liveTime));
  composeRuns(scene.runs, rows, known, left);

  for (const row of confirmedTime < liveTime ? rows.keys() : []) {
    addRun(scene.runs, left + known.last, left + columns.last, row, NOT_KNOWN);
  }

  const nameOf = ({ uuid, name }: { uuid: string; name: string }) => shortNames?.get(uuid) ?? name;
  scene.cutName = view.cutName ?? nameCutter(() => timeline.lanes.map(nameOf));

  scene.gaps = (view.gaps ?? []).flatMap((gap) => {
    const row = rows.findIndex(({ lanes }) => lanes.length === 1 && lanes[0]?.uuid === gap.uuid);
    const known = { begin: gap.begin, end: Math.min(gap.end, liveTime) };
    const range = row < 0 ? undefined : pixelRangeOf(known, x, left, count);
    return range === undefined ? [] : [{ ...range, row }];
  });

  const band = { incidents, outages: problems.outages, liveTime, hasNow };
  scene.bars = composeBand(timeline, band, { columns, known }, nameOf).map((bar) => ({
    ...bar,
    x0: left + bar.x0,
    x1: left + bar.x1,
  }));

  scene.bandLabel = view.groups?.label ?? "leader";
  const inView = { x0: left + known.first, x1: left + known.last };
  if (view.groups !== undefined) scene.bars = groupBars(view.groups, scene.bars, rows, x, inView);
  scene.problems = composeProblemBands(scene, problems, rows, known);
  const apart = (spanOf(window) / Math.max(1, count)) * TICKS_APART;
  const ticks = isBandOnly(size) ? [] : ticksOf(window.from, window.to, apart, dayShift);
  scene.ticks = ticks.map(({ at, label }) => ({ x: x(at), text: label }));
  scene.memory = { x: x(timeline.from), text: memoryText(timeline, dayShift) };
  scene.liveX = x(liveTime);
  scene.hasNow = hasNow;
  const { playhead } = view;

  scene.playhead =
    playhead === undefined
      ? undefined
      : // Show only tenths of a second; the line above the timeline has the milliseconds.
        { x: x(playhead), text: clockText(playhead, dayShift).slice(0, -2) };

  scene.hoverX = view.hover === undefined ? undefined : x(view.hover);
  scene.markers = view.markers
    .map(({ at, name, recording }) => ({
      x: x(at),
      text: recording ? `${recording}: ${name}` : name,
    }))
    .filter((marker) => marker.x >= left && marker.x <= left + count);

  scene.timeRange = pixelRangeOf(view.timeRange, x, left, count);
  scene.loop = pixelRangeOf(view.loop, x, left, count);
}

function composeRuns(
  runs: LaneRuns,
  rows: readonly ChosenRow[],
  columns: TimelineColumns,
  left: number,
): void {
  runs.count = 0;
  for (const [row, { lanes }] of rows.entries()) {
    const [only] = lanes;
    if (lanes.length === 1 && only !== undefined) {
      forEachRun(only.track, columns, (x0, x1, code) =>
        addRun(runs, left + x0, left + x1, row, code),
      );
      continue;
    }

    const codes = new Int32Array(columns.count);
    for (const { track } of lanes) {
      forEachRun(track, columns, (x0, x1, code) => {
        for (let x = x0; x < x1; x += 1) codes[x] = (codes[x] ?? 0) | (1 << code);
      });
    }

    for (const [x, bits] of codes.entries()) {
      if (bits !== 0) addRun(runs, left + x, left + x + 1, row, topPriorityCode(bits));
    }
  }
}

function memoryText({ from, isForgotten }: Timeline, dayShift: DayShift): string {
  return isForgotten ? `history begins ${clockText(from, dayShift).slice(0, -4)}` : "";
}

/**
 * Converts a time range to pixels, clipped to the view. Returns undefined if none of it is visible.
 */
function pixelRangeOf(
  range: TimelineRange | undefined,
  x: (at: number) => number,
  left: number,
  count: number,
): PixelRange | undefined {
  if (range === undefined) return undefined;
  const inside = (place: number): number => Math.min(left + count, Math.max(left, place));
  const x0 = inside(x(range.begin));
  const x1 = inside(x(range.end));
  return x1 > x0 ? { x0, x1 } : undefined;
}

/** For logs of many Raft groups, band and lanes count leaders instead of naming one. */
export interface TimelineGroups {
  /** The word beside the band, such as “streams”. */
  readonly label: string;
  /**
   * Returns the bars of a node's lane from left to right, or those of the band if `uuid` is
   * undefined.
   */
  barsOf(
    uuid: string | undefined,
    x: (at: number) => number,
    range: PixelRange,
  ): readonly BandBar[];
  /** Describes the groups' leaders at an instant, for the line of text about that instant. */
  leadersAt(at: number): string;
}

const LANE_PX = 18;

/**
 * Returns the bars for logs of many Raft groups. `usual` are the bars that the band would have
 * without groups; only their problems are kept.
 */
function groupBars(
  groups: TimelineGroups,
  usual: readonly BandBar[],
  rows: readonly ChosenRow[],
  x: (at: number) => number,
  range: PixelRange,
): readonly BandBar[] {
  const problems = usual.filter(({ problem }) => problem !== undefined);
  const counted = groups.barsOf(undefined, x, range).flatMap((bar) => {
    if (bar.type === "leader") return withoutOverlap([bar], problems);
    const { problem } = problems.find(({ x0, x1 }) => x0 < bar.x1 && bar.x0 < x1) ?? {};
    return { ...bar, ...(problem && { problem }) };
  });

  const onLanes = rows.flatMap(({ row, lanes: [lane] }) => {
    const height = Math.min(LANE_PX, row.height - 1);
    const strip = { y: row.y + Math.floor((row.height - height) / 2), height };
    const own = row.type === "node" && lane ? groups.barsOf(lane.uuid, x, range) : [];
    return own.map((bar) => ({ ...bar, strip }));
  });

  return [...withoutOverlap(problems, counted), ...counted, ...onLanes];
}
