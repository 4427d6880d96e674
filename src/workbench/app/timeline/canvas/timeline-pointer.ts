/**
 * What the pointer does on the timeline: a click seeks, a drag selects a time range, and a drag with
 * Shift or on the axis pans. A finger always pans, because it is too broad to select. A click on a
 * problem also opens its card.
 */
import { type Point, clamp } from "#viewer/core/base/index.ts";
import {
  WINDOW_MARGIN,
  keepInBounds,
  panWindow,
  spanOf,
} from "#workbench/core/picture/axis/time-window.ts";
import { type TimelineScene, problemUnder } from "#workbench/core/picture/timeline/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import type { PointerIntents } from "#viewer/app/graph/index.ts";
import { zoomTimeline } from "./moving-window.ts";
import { type CommandTarget, runCommand } from "./timeline-commands.ts";

interface PointedTimeline {
  /** The scene that was drawn last. */
  readonly scene: Pick<TimelineScene, "left" | "columns" | "axis" | "band" | "bars" | "problems">;
  /** Acts on the timeline as it is now, and redraws it. */
  act(action: (target: CommandTarget) => void): void;
  /** Reports where the pointer is; undefined when it is not over the lanes. */
  hover(at: Point | undefined): void;
  openProblem(problem: Problem): void;
}

/** The longest time between the clicks of a double click. */
const DOUBLE_CLICK_MS = 1_000;
/** A click within this many pixels of a marker seeks to that marker. */
const MARKER_REACH = 4;

export function timelineIntents(timeline: PointedTimeline): PointerIntents {
  const { scene } = timeline;
  /** The x at which the drag that marks a time range began. */
  let startX = 0;

  /** When a click last took the view from live into the past. */
  let leftLiveAt = -Infinity;
  const shareOf = (x: number): number => (x - scene.left) / scene.columns;
  const instantOf = (x: number, { window }: CommandTarget): number =>
    window.from + shareOf(x) * spanOf(window);

  const pan = (by: number): void =>
    timeline.act((target) => {
      const moved = panWindow(target.window, -by / scene.columns);
      target.show(keepInBounds(moved, target.situation.bounds, WINDOW_MARGIN));
    });

  return {
    grab({ x, y }, { isFinger, hasShift }) {
      startX = x;
      return isFinger || hasShift || y >= scene.axis.y || x < scene.left ? "ground" : "item";
    },
    drag: ({ x }) =>
      timeline.act((target) => select(instantOf(startX, target), instantOf(x, target), target)),
    drop: () => timeline.act((target) => target.onChange()),
    pan,
    scroll: pan,
    zoom: (factor, { x }) =>
      timeline.act((target) =>
        target.show(zoomTimeline(target.window, factor, shareOf(x), target.situation.bounds)),
      ),
    click: ({ x, y }) =>
      timeline.act((target) => {
        if (x < scene.left) return;
        if (target.situation.playheadTime === undefined) leftLiveAt = performance.now();
        const at = instantOf(x, target);
        seekNear(at, instantOf(x + MARKER_REACH, target) - at, target);
        const problem = problemUnder(scene, { x, y });
        if (problem !== undefined) timeline.openProblem(problem);
      }),
    doubleClick() {
      // If the double click's first click took the view into the past, go back to live.
      if (performance.now() - leftLiveAt < DOUBLE_CLICK_MS) {
        timeline.act((target) => target.goLive());
      }
      timeline.act((target) => runCommand({ type: "all" }, target));
    },
    hover: (at) => timeline.hover(at !== undefined && at.x >= scene.left ? at : undefined),
  };
}

function select(one: number, other: number, { state, situation }: CommandTarget): void {
  const { from, to } = situation.bounds;
  const begin = clamp(Math.min(one, other), from, to);
  const end = clamp(Math.max(one, other), from, to);
  state.timeRange = end > begin ? { begin, end } : undefined;
  state.anchor = undefined;
}

/** Seeks to a marker if there is one within `reach` of the instant. */
function seekNear(at: number, reach: number, target: CommandTarget): void {
  const { state } = target;
  const hit = state.markers.find((marker) => Math.abs(marker.at - at) <= reach);
  state.chosen = hit?.at;
  state.isNaming = false;
  target.onChange();
  target.seek(hit?.at ?? at);
}
