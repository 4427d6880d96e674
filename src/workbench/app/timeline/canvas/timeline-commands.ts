/** The timeline's commands: what each one does, and which key gives it. */
import { clamp } from "#viewer/core/base/index.ts";
import {
  type TimeWindow,
  fullWindow,
  isInWindow,
  spanOf,
} from "#workbench/core/picture/axis/time-window.ts";
import { type TimelineRange, adjacentIncident } from "#workbench/core/picture/timeline/index.ts";
import {
  type TimelineSituation,
  timelineWindowOver,
  timelineWindowShowing,
  zoomTimeline,
} from "./moving-window.ts";
import { type TimeRangeEnd, isSameRange, withEndAt } from "./time-range.ts";
import type { TimelineState } from "./timeline-state.ts";
import { adjacentMarker, newMarker } from "../markers.ts";
import { type KeyPress, hasModifier } from "#viewer/app/input/key-press.ts";
import { type KeyAction, actionOf } from "#viewer/app/input/key-table.ts";
import { TIMELINE_KEYS } from "../../keys/keys.ts";

export type TimelineCommand =
  /** Moves the playhead by a share of the window. */
  | { readonly type: "move"; readonly parts: number }
  | { readonly type: "zoom"; readonly factor: number }
  | { readonly type: "end"; readonly which: "first" | "last" }
  | { readonly type: "incident"; readonly direction: 1 | -1 }
  | { readonly type: "marker"; readonly direction: 1 | -1 }
  | { readonly type: "mark" }
  /**
   * Acts on the marked time range: sets an edge at the playhead, zooms to it, loops or clears it.
   */
  | { readonly type: "timeRange"; readonly act: "edge" | "zoom" | "loop" | "drop" }
  /** Moves an end of the time range to an instant, or by a share of the window. */
  | { readonly type: "edge"; readonly end: TimeRangeEnd; readonly at: number }
  | { readonly type: "edge"; readonly end: TimeRangeEnd; readonly parts: number }
  | { readonly type: "all" }
  /** Ends the naming of the chosen marker. */
  | { readonly type: "settle" };

export interface CommandTarget {
  readonly state: TimelineState;
  readonly window: TimeWindow;
  readonly situation: TimelineSituation;
  /** The marked time range, or that of the incident in view. */
  readonly timeRange: TimelineRange | undefined;
  /** The range that plays in a loop. */
  readonly loop: TimelineRange | undefined;
  show(window: TimeWindow, showsAll?: boolean): void;
  /** Moves the playhead. Seeking to the newest instant or beyond goes live. */
  seek(at: number): void;
  goLive(): void;
  setLoop(loop: TimelineRange | undefined): unknown;
  onChange(): void;
}

export function runCommand(command: TimelineCommand, target: CommandTarget): void {
  const { state, window, situation } = target;
  const { bounds, liveTime, playheadTime = liveTime } = situation;
  const at = clamp(playheadTime, bounds.from, bounds.to);
  switch (command.type) {
    case "move":
      go(at + spanOf(window) * command.parts, target);
      return;
    case "zoom":
      target.show(zoomTimeline(window, command.factor, zoomShare(window, at), bounds));
      return;
    case "all":
      target.show(fullWindow(bounds), true);
      return;
    case "end":
      if (command.which === "first") {
        go(bounds.from, target);
      } else {
        state.follows = true;
        target.goLive();
      }
      return;
    case "incident":
      go(adjacentIncident(state.incidents, at, command.direction, state.problems.list), target);
      return;
    case "marker": {
      const marker = adjacentMarker(state.markers, at, command.direction);
      if (marker === undefined) return;
      state.chosen = marker.at;
      state.isNaming = false;
      go(marker.at, target);
      target.onChange();
      return;
    }
    case "mark": {
      const marker = newMarker(state.markers, at);
      if (marker !== undefined) {
        state.markers = [...state.markers, marker].toSorted((a, b) => a.at - b.at);
      }
      state.chosen = at;
      state.isNaming = true;
      target.onChange();
      return;
    }
    case "settle":
      state.chosen = undefined;
      target.onChange();
      return;
    case "edge":
      moveEnd(command, target);
      return;
    case "timeRange":
      changeTimeRange(command.act, at, target);
  }
}

/**
 * Moves the playhead to `to`, if that is defined, and keeps it in view. A time range that is being
 * marked by keyboard grows with it.
 */
function go(to: number | undefined, target: CommandTarget): void {
  if (to === undefined) return;
  const { state, window, situation } = target;
  const { bounds } = situation;
  const at = clamp(to, bounds.from, bounds.to);
  target.show(timelineWindowShowing(window, at, bounds));

  if (state.anchor !== undefined) {
    state.timeRange = timeRangeOf(state.anchor, at);
    target.onChange();
  }

  target.seek(to);
}

/**
 * The position (0 to 1) to zoom around: the playhead, or the middle if the playhead is out of view.
 */
function zoomShare(window: TimeWindow, at: number): number {
  return isInWindow(window, at) ? (at - window.from) / spanOf(window) : 0.5;
}

function timeRangeOf(a: number, b: number): TimelineRange {
  return { begin: Math.min(a, b), end: Math.max(a, b) };
}

/**
 * Moves one end of the time range. If that was an incident's range, the result becomes the marked
 * range. If the range is playing in a loop, the loop changes with it.
 */
function moveEnd(command: Extract<TimelineCommand, { type: "edge" }>, target: CommandTarget): void {
  const { state, timeRange, loop, window, situation } = target;
  if (timeRange === undefined) return;
  const { end } = command;
  const at = "at" in command ? command.at : timeRange[end] + spanOf(window) * command.parts;
  state.timeRange = withEndAt(timeRange, end, at, situation.bounds);
  if (isSameRange(timeRange, loop)) target.setLoop(state.timeRange);
  target.onChange();
}

type TimeRangeAction = Extract<TimelineCommand, { type: "timeRange" }>["act"];

function changeTimeRange(action: TimeRangeAction, at: number, target: CommandTarget): void {
  const { state, situation } = target;
  const { timeRange, anchor } = state;
  const isMarked = timeRange !== undefined && timeRange.end > timeRange.begin;
  if (action === "edge") {
    // The first key press sets the anchor, and the second marks the range from there to the
    // playhead.
    state.timeRange = anchor === undefined ? undefined : timeRangeOf(anchor, at);
    state.anchor = anchor === undefined ? at : undefined;
  } else if (action === "drop") {
    if (!isMarked && anchor === undefined) target.setLoop(undefined);
    state.timeRange = undefined;
    state.anchor = undefined;
  } else if (isMarked) {
    state.anchor = undefined;
    if (action === "loop") {
      target.setLoop(timeRange);
    } else {
      target.show(timelineWindowOver(timeRange.begin, timeRange.end, situation.bounds));
    }
  }

  target.onChange();
}

/**
 * An arrow key moves the playhead by this fraction of the window, or ten times as far with Shift.
 */
const MOVE = 1 / 100;
const ZOOM_STEP = 1.5;

const COMMANDS: Readonly<Record<KeyAction<typeof TIMELINE_KEYS>, TimelineCommand>> = {
  back: { type: "move", parts: -MOVE },
  forward: { type: "move", parts: MOVE },
  farBack: { type: "move", parts: -MOVE * 10 },
  farForward: { type: "move", parts: MOVE * 10 },
  zoomIn: { type: "zoom", factor: ZOOM_STEP },
  zoomOut: { type: "zoom", factor: 1 / ZOOM_STEP },
  showAll: { type: "all" },
  first: { type: "end", which: "first" },
  last: { type: "end", which: "last" },
  previousIncident: { type: "incident", direction: -1 },
  nextIncident: { type: "incident", direction: 1 },
  mark: { type: "mark" },
  previousMarker: { type: "marker", direction: -1 },
  nextMarker: { type: "marker", direction: 1 },
  setRangeEdge: { type: "timeRange", act: "edge" },
  zoomToRange: { type: "timeRange", act: "zoom" },
  loopRange: { type: "timeRange", act: "loop" },
  clearRange: { type: "timeRange", act: "drop" },
};

export function commandOfKey(press: KeyPress): TimelineCommand | undefined {
  const action = actionOf(TIMELINE_KEYS, press);
  return action && COMMANDS[action];
}

/**
 * Runs the timeline's key commands, and returns a function that stops listening. A handled key
 * doesn't propagate, because the playback controls use some of the same keys.
 */
export function listenToTimelineKeys(
  host: HTMLElement,
  run: (command: TimelineCommand) => void,
): () => void {
  const listener = (event: KeyboardEvent): void => {
    const command = commandOfKey(event);
    if (command === undefined || hasModifier(event)) return;
    run(command);
    event.preventDefault();
    event.stopPropagation();
  };
  host.addEventListener("keydown", listener);
  return () => host.removeEventListener("keydown", listener);
}
