/** Composes a node's lane: its position, and the segments that show its status over time. */
import { type Instant, START } from "../../base/index.ts";
import {
  ABSENT,
  type NodeTrack,
  type ObservationGap,
  STATUS_BY_PRIORITY,
  type EventLogHistory,
  withoutCutOff,
} from "../../history/fold/index.ts";
import type { SequenceLane, LaneSegment, LaneStatus } from "./sequence-scene.ts";
import type { TimeWindow } from "../axis/time-window.ts";

/** The least and greatest distance between lanes: a name must fit. */
const NARROWEST: Readonly<Record<"across" | "down", number>> = { across: 11, down: 72 };
const WIDEST: Readonly<Record<"across" | "down", number>> = { across: 150, down: 640 };
/** Where all lanes fit at this distance, none has to be scrolled to. */
const ALL_FIT = 56;

export function laneSpacing(count: number, extent: number, orientation: "across" | "down"): number {
  const even = extent / Math.max(1, count);
  if (orientation === "down" && even >= ALL_FIT) return Math.min(WIDEST.down, even);
  return Math.min(WIDEST[orientation], Math.max(NARROWEST[orientation], even));
}

/** How many of so many lanes are in view at once, each as a whole. */
export function lanesThatFit(
  count: number,
  extent: number,
  orientation: "across" | "down",
): number {
  const spacing = laneSpacing(count, extent, orientation);
  return Math.min(count, Math.max(1, Math.floor(extent / spacing + 0.01)));
}

/** The furthest that lanes can be scrolled: until the last one is visible. */
export function furthestScroll(count: number, extent: number, spacing: number): number {
  return Math.max(0, count * spacing - extent);
}

export interface LaneInput {
  readonly window: TimeWindow;
  /** The pixels at which the window begins and ends along time. */
  readonly begin: number;
  readonly end: number;
  readonly gaps: readonly ObservationGap[];
  /** Where the tracks begin. */
  readonly tracksFrom: Instant;
  /** Nothing is known after it. */
  readonly liveTime: Instant;
  readonly playheadTime: Instant;
}

export function sequenceLaneOf(
  node: NodeTrack,
  position: number,
  selected: boolean,
  shortName: string | undefined,
  input: LaneInput,
): SequenceLane {
  return {
    uuid: node.uuid,
    name: node.name,
    shortName: shortName ?? node.name,
    position,
    selected,
    status: statusOf(node, node.track.indexAt(input.playheadTime), input),
    segments: segmentsOf(node, input),
  };
}

/** The most segments of one lane; more could not be told apart. */
const MOST_SEGMENTS = 4_000;

/** `index` is -1 before the track: a member of the oldest record had some status before it. */
function statusOf(
  { track }: NodeTrack,
  index: number,
  { tracksFrom }: Pick<LaneInput, "tracksFrom">,
): LaneStatus {
  const code = withoutCutOff(track.codeOf(Math.max(0, index)));
  if (code === ABSENT) return "absent";
  if (index >= 0) return STATUS_BY_PRIORITY[code] ?? "ghost";
  return tracksFrom > START && track.beginOf(0) <= tracksFrom ? "unknown" : "absent";
}

export function laneStatusAt(
  history: EventLogHistory,
  uuid: string,
  at: number,
): LaneStatus | "blind" {
  const { nodes, gaps } = history.tracks;
  const node = nodes.get(uuid);
  const status = node === undefined ? "absent" : statusOf(node, node.track.indexAt(at), history);
  const isBlind = gaps.some(({ begin, end = Infinity }) => begin < at && at < end);
  return isBlind && status !== "absent" ? "blind" : status;
}

function segmentsOf(node: NodeTrack, input: LaneInput): readonly LaneSegment[] {
  const { window, liveTime, gaps } = input;
  const { track } = node;
  const until = Math.min(window.to, liveTime);
  const segments: LaneSegment[] = [];
  const beginOf = (i: number): number => (i < track.length ? track.beginOf(i) : Infinity);
  for (
    let i = track.indexAt(window.from);
    i < track.length && segments.length < MOST_SEGMENTS;
    i++
  ) {
    const begin = i < 0 ? window.from : Math.max(beginOf(i), window.from);
    if (begin >= until) break;
    const status = statusOf(node, i, input);
    // A node's first status is no change: it was so before.
    const isChange = begin > window.from && i > 0 && statusOf(node, i - 1, input) !== "ghost";
    // Tracks also tell apart terms, and nodes that are cut off.
    while (i >= 0 && beginOf(i + 1) < until && statusOf(node, i + 1, input) === status) i += 1;
    const end = Math.min(beginOf(i + 1), until);
    if (status !== "absent" && end > begin)
      cutByGaps(segments, { begin, end, since: begin, status, isChange }, gaps);
  }
  return segments.map((segment) => ({
    ...segment,
    begin: positionAt(input, segment.begin),
    end: positionAt(input, segment.end),
  }));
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
    const from = Math.max(gap.begin, begin);
    const to = Math.min(gapEnd, segment.end);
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
