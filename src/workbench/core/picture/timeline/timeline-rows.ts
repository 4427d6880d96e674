/**
 * Arranges the lanes in rows. If there are more nodes than rows, those that lead, have a problem or
 * changed most have rows of their own, and the last row stands for all others.
 */
import { type LaneActivity, chooseLanes } from "./lane-choice.ts";
import type { TimelineColumns } from "./timeline-columns.ts";
import { type NodeTrack, isMemberCode } from "../../history/detect/tracks/index.ts";
import { type TimelineProblems, firstRangeAfter } from "./timeline-problems.ts";
import type { TimelineRow, TimelineStrip } from "./timeline-scene.ts";

/** The least height of a row, which is that of the name beside it. */
export const ROW_PX = 13;
/** The greatest height of a row. Rows grow up to this to fill the timeline. */
const MAX_ROW_PX = 24;

/** A lane, summed up for the visible window. */
interface LaneInView extends LaneActivity {
  readonly lane: NodeTrack;
}

export interface ChosenRow {
  readonly row: TimelineRow;
  /**
   * The tracks that are drawn in this row. Of several nodes that had the same status the whole
   * time, only one is listed.
   */
  readonly lanes: readonly NodeTrack[];
  /** The row's nodes that have a problem during the time in view. */
  readonly troubled: readonly NodeTrack[];
}

/** Returns the rows that fit into `strip`. `nameOf` gives a node's short name, if it has one. */
export function rowsOf(
  lanes: readonly NodeTrack[],
  columns: TimelineColumns,
  strip: TimelineStrip,
  problems: TimelineProblems,
  nameOf: (uuid: string) => string | undefined = () => undefined,
): ChosenRow[] {
  if (strip.height < ROW_PX) return [];
  const inView = lanesInView(lanes, columns, problems);
  const fit = Math.max(2, Math.floor(strip.height / ROW_PX));
  const isCrowded = inView.length > fit;
  const count = Math.min(fit, inView.length);
  const height = Math.min(MAX_ROW_PX, Math.floor(strip.height / Math.max(1, count)));

  const rowAt = (index: number, type: TimelineRow["type"], label: string): TimelineRow => ({
    type,
    label,
    y: strip.y + index * height,
    height,
  });

  const chosen = chooseLanes(inView, isCrowded ? fit - 1 : fit);
  const rows = inView
    .filter((item) => chosen.has(item))
    .map(({ lane, hasProblem }, index) => ({
      row: rowAt(index, "node", nameOf(lane.uuid) ?? lane.name),
      lanes: [lane],
      troubled: hasProblem === true ? [lane] : [],
    }));
  if (!isCrowded) return rows;

  const rest = inView.filter((item) => !chosen.has(item));
  const troubled = rest.flatMap(({ lane, hasProblem }) => (hasProblem === true ? lane : []));
  const row = rowAt(fit - 1, "rest", `${rest.length} more`);
  return [...rows, { row, lanes: distinct(rest), troubled }];
}

function lanesInView(
  lanes: readonly NodeTrack[],
  columns: TimelineColumns,
  { ofMembers }: TimelineProblems,
): readonly LaneInView[] {
  const from = columns.begin + columns.first * columns.step;
  const to = columns.begin + columns.last * columns.step;

  // Find where the earliest lane begins. A lane that begins there was there from the start, so its
  // appearance doesn't count as a change.
  let begin = Infinity;
  for (const { track } of lanes) begin = Math.min(begin, track.beginOf(0));
  const inView: LaneInView[] = [];
  for (const lane of lanes) {
    const { track } = lane;
    let first = track.indexAt(from);
    const last = track.indexAt(to);
    const ranges = ofMembers.get(lane.uuid);
    const hasProblem = (ranges?.[firstRangeAfter(ranges, from)]?.begin ?? Infinity) <= to;
    const isAbsent = last < 0 || (first === last && !isMemberCode(track.codeOf(first)));
    if (isAbsent && !hasProblem) continue;

    if (first < 0 && track.beginOf(0) <= begin) first = 0;
    const lastStatus = track.codeOf(last);
    const hasLeft = !isMemberCode(lastStatus);
    inView.push({ lane, changes: last - first, lastStatus, hasProblem, hasLeft });
  }

  return inView;
}

function distinct(rest: readonly LaneInView[]): readonly NodeTrack[] {
  const seen = new Set<number>();
  return rest.flatMap(({ lane, changes, lastStatus }) => {
    if (changes === 0 && seen.has(lastStatus)) return [];
    if (changes === 0) seen.add(lastStatus);
    return [lane];
  });
}
