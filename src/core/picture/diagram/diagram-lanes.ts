/** Composes a node's lane: its position, and the segments that show its status over time. */
import type { Instant } from "../../base/index.ts";
import {
  type ObservationGap,
  type LaneStatus,
  type NodeHistory,
  lastIndexUpTo,
  statusAt,
} from "./lane-history.ts";
import type { DiagramLane, LaneSegment } from "./diagram-scene.ts";
import type { TimeWindow } from "../axis/time-window.ts";

/** The least and greatest distance between lanes: a name must fit. */
const NARROWEST: Readonly<Record<"across" | "down", number>> = { across: 11, down: 72 };
const WIDEST: Readonly<Record<"across" | "down", number>> = { across: 150, down: 200 };
/** Where all lanes fit at this distance, none has to be scrolled to. */
const ALL_FIT = 56;

export function laneSpacing(count: number, room: number, orientation: "across" | "down"): number {
  const even = room / Math.max(1, count);
  if (orientation === "down" && even >= ALL_FIT) return Math.min(WIDEST.down, even);
  return Math.min(WIDEST[orientation], Math.max(NARROWEST[orientation], even));
}

/** How many of so many lanes are in view at once, each as a whole. */
export function lanesThatFit(count: number, room: number, orientation: "across" | "down"): number {
  const spacing = laneSpacing(count, room, orientation);
  return Math.min(count, Math.max(1, Math.floor(room / spacing + 0.01)));
}

/** The furthest that lanes can be scrolled: until the last one is visible. */
export function furthestScroll(count: number, room: number, spacing: number): number {
  return Math.max(0, count * spacing - room);
}

export interface LaneInput {
  readonly window: TimeWindow;
  /** The pixels at which the window begins and ends along time. */
  readonly begin: number;
  readonly end: number;
  readonly gaps: readonly ObservationGap[];
  /** Nothing is known after it. */
  readonly liveTime: Instant;
  readonly playheadTime: Instant;
}

export function diagramLaneOf(
  history: NodeHistory,
  position: number,
  selected: boolean,
  shortName: string | undefined,
  input: LaneInput,
): DiagramLane {
  return {
    uuid: history.uuid,
    name: history.name,
    shortName: shortName ?? history.name,
    position,
    selected,
    status: statusAt(history, input.playheadTime),
    segments: segmentsOf(history, input),
  };
}

/** The most segments of one lane; more could not be told apart. */
const MOST_SEGMENTS = 4_000;

function segmentsOf({ since, statuses }: NodeHistory, input: LaneInput): readonly LaneSegment[] {
  const { window, liveTime, gaps } = input;
  const until = Math.min(window.to, liveTime);
  const segments: LaneSegment[] = [];
  const first = Math.max(0, lastIndexUpTo(since, window.from));
  for (let i = first; i < since.length && segments.length < MOST_SEGMENTS; i++) {
    const begin = Math.max(since[i] ?? 0, window.from);
    const end = Math.min(since[i + 1] ?? Infinity, until);
    const what = statuses[i];
    if (begin >= until) break;
    if (what === undefined || what === "absent" || end <= begin) continue;
    const starts = begin > window.from && isChange(since, statuses, i);
    const segment = { begin, end, since: begin, status: what, isChange: starts };
    cutByGaps(segments, segment, gaps);
  }
  return segments.map((segment) => ({
    ...segment,
    begin: positionAt(input, segment.begin),
    end: positionAt(input, segment.end),
  }));
}

/** A node's first status is no change: it was so before. */
function isChange(since: readonly number[], statuses: readonly LaneStatus[], i: number): boolean {
  return i > 0 && since[i - 1] !== -Infinity && statuses[i - 1] !== "ghost";
}

/** Splits a segment at gaps, in which the status is unknown. */
function cutByGaps(
  into: LaneSegment[],
  segment: LaneSegment,
  gaps: readonly ObservationGap[],
): void {
  let { begin, isChange } = segment;
  for (const gap of gaps) {
    const gapEnd = gap.end ?? Infinity;
    if (gapEnd <= begin) continue;
    if (gap.begin >= segment.end) break;
    const [from, to] = [Math.max(gap.begin, begin), Math.min(gapEnd, segment.end)];
    if (from > begin) into.push({ ...segment, begin, since: begin, end: from, isChange });
    into.push({ begin: from, since: from, end: to, status: "blind", isChange: false });
    begin = to;
    // After a gap nobody knows when the status began.
    isChange = false;
  }
  if (begin < segment.end) into.push({ ...segment, begin, since: begin, isChange });
}

export function positionAt({ window, begin, end }: LaneInput, at: number): number {
  return begin + ((at - window.from) / (window.to - window.from)) * (end - begin);
}
