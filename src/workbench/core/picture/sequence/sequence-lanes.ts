/** Composes a node's lane: its position, and the segments that show its status over time. */
import { type Instant, START } from "#viewer/core/base/index.ts";
import {
  ABSENT,
  type NodeTrack,
  type ObservationGap,
  STATUS_BY_PRIORITY,
  withoutCutOff,
} from "../../history/detect/tracks/index.ts";
import type { EventLogHistory } from "../../history/intake/index.ts";
import type { SequenceLane, LaneSegment, LaneStatus } from "./sequence-scene.ts";
import type { TimeWindow } from "../axis/time-window.ts";

/** The least and greatest distance between lanes, in pixels. The least leaves room for a name. */
const NARROWEST: Readonly<Record<"across" | "down", number>> = { across: 11, down: 72 };
const WIDEST: Readonly<Record<"across" | "down", number>> = { across: 150, down: 640 };
/**
 * Vertical lanes may be as close as this, closer than `NARROWEST`, if all of them then fit without
 * scrolling.
 */
const ALL_FIT = 56;

export function laneSpacing(count: number, extent: number, orientation: "across" | "down"): number {
  const even = extent / Math.max(1, count);
  if (orientation === "down" && even >= ALL_FIT) return Math.min(WIDEST.down, even);
  return Math.min(WIDEST[orientation], Math.max(NARROWEST[orientation], even));
}

/** Returns how many of `count` lanes fit completely into `extent` pixels. */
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
  /** The instant from which the history knows the nodes' statuses. */
  readonly tracksFrom: Instant;
  /** The newest instant of the source. Nothing is known after it. */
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

/**
 * Returns the status in one segment of a node's track. `index` is -1 for the time before the track.
 * The status is then “unknown” if the node was already a member where the remembered history
 * begins, and otherwise “absent”.
 */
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
    // A node's first status is not a change: it had that status before we heard of it.
    const isChange = begin > window.from && i > 0 && statusOf(node, i - 1, input) !== "ghost";

    // Merge the following segments that have the same status. A track also starts a new segment for
    // a new term, or when the node is cut off.
    while (i >= 0 && beginOf(i + 1) < until && statusOf(node, i + 1, input) === status) i += 1;
    const end = Math.min(beginOf(i + 1), until);
    if (status !== "absent" && end > begin) {
      cutByGaps(segments, { begin, end, since: begin, status, isChange }, gaps);
    }
  }

  return segments.map((segment) => ({
    ...segment,
    begin: positionAt(input, segment.begin),
    end: positionAt(input, segment.end),
  }));
}

/**
 * Appends a segment to `into`, split at the gaps in our connection. During a gap the status is
 * `blind`.
 */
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

    // We don't know when the status after a gap began, so it doesn't count as a change.
    isChange = false;
  }

  if (begin < segment.end) into.push({ ...segment, begin, since: begin, isChange });
}

export function positionAt({ window, begin, end }: LaneInput, at: number): number {
  return begin + ((at - window.from) / (window.to - window.from)) * (end - begin);
}
