/** The timeline as data, in CSS pixels and whole columns. */
import type { CutName } from "#viewer/core/cluster/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import type { Size } from "#viewer/core/base/index.ts";
import type { BandLook } from "../../history/detect/incidents/index.ts";

export interface TimelineStrip {
  readonly y: number;
  readonly height: number;
}

export interface TimelineRow extends TimelineStrip {
  /** The text beside the row, safe to display. */
  readonly label: string;
  /** Whether the row shows one node, or all the nodes that have no row of their own. */
  readonly type: "node" | "rest";
}

/** The stretches of the lanes that have one status each, as parallel arrays that are reused. */
export interface LaneRuns {
  count: number;
  x0: Int32Array;
  x1: Int32Array;
  row: Uint16Array;
  /** The status of each stretch, as a code of `node-tracks.ts`. */
  code: Uint8Array;
}

/** A part of the band: who led, or what was wrong. */
export interface BandBar {
  readonly type: "leader" | "problem" | "expected" | BandLook;
  readonly x0: number;
  readonly x1: number;
  /** The possible labels of the bar. The first that fits is written, if any does. */
  readonly texts: readonly string[];
  readonly problem?: Problem;
  /** The bar's y and height, if it lies on a lane instead of the band. */
  readonly strip?: TimelineStrip;
}

/**
 * The band of a problem, behind a member's lane. Without `row`, the problem is the whole cluster's,
 * and is drawn around the band of leaders.
 */
export interface ProblemBand extends BandBar, TimelineStrip {
  readonly row?: number;
}

interface TimelineLabel {
  readonly x: number;
  readonly text: string;
}

export interface PixelRange {
  readonly x0: number;
  readonly x1: number;
}

/** A part of a row during which the node reported nothing itself. */
interface LaneGap extends PixelRange {
  readonly row: number;
}

export interface TimelineScene {
  size: Size;
  /** The first column's x, and the number of columns. */
  left: number;
  columns: number;
  band: TimelineStrip;
  bandLabel: string;
  lanes: TimelineStrip;
  axis: TimelineStrip;
  rows: readonly TimelineRow[];
  /** Cuts a row's label if it is too wide. */
  cutName: CutName;
  runs: LaneRuns;
  gaps: readonly LaneGap[];
  /**
   * The bars of the band. Those of one type are ordered from left to right, and no bar covers
   * another.
   */
  bars: readonly BandBar[];
  problems: readonly ProblemBand[];
  ticks: readonly TimelineLabel[];
  /** Where the known history begins. */
  memory: TimelineLabel;
  /** The x of the newest instant. Nothing is known to the right of it. */
  liveX: number;
  /** Whether the source is live, so that `liveX` is labelled “now”. */
  hasNow: boolean;
  playhead: TimelineLabel | undefined;
  markers: readonly TimelineLabel[];
  timeRange: PixelRange | undefined;
  loop: PixelRange | undefined;
  hoverX: number | undefined;
}

const NOWHERE: TimelineStrip = { y: 0, height: 0 };

export function createTimelineScene(): TimelineScene {
  return {
    size: { width: 0, height: 0 },
    left: 0,
    columns: 0,
    band: NOWHERE,
    bandLabel: "",
    lanes: NOWHERE,
    axis: NOWHERE,
    rows: [],
    cutName: (name) => name,
    runs: {
      count: 0,
      x0: new Int32Array(256),
      x1: new Int32Array(256),
      row: new Uint16Array(256),
      code: new Uint8Array(256),
    },
    gaps: [],
    bars: [],
    problems: [],
    ticks: [],
    memory: { x: 0, text: "" },
    liveX: 0,
    hasNow: false,
    playhead: undefined,
    markers: [],
    timeRange: undefined,
    loop: undefined,
    hoverX: undefined,
  };
}

export function addRun(runs: LaneRuns, x0: number, x1: number, row: number, code: number): void {
  const at = runs.count;
  if (at > 0 && runs.row[at - 1] === row && runs.code[at - 1] === code && runs.x1[at - 1] === x0) {
    runs.x1[at - 1] = x1;
    return;
  }

  if (at === runs.x0.length) grow(runs);
  runs.x0[at] = x0;
  runs.x1[at] = x1;
  runs.row[at] = row;
  runs.code[at] = code;
  runs.count += 1;
}

function grow(runs: LaneRuns): void {
  const { x0, x1, row, code } = runs;
  const length = x0.length * 2;
  runs.x0 = new Int32Array(length);
  runs.x0.set(x0);
  runs.x1 = new Int32Array(length);
  runs.x1.set(x1);
  runs.row = new Uint16Array(length);
  runs.row.set(row);
  runs.code = new Uint8Array(length);
  runs.code.set(code);
}
