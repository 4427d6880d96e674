/**
 * Arranges the lanes in rows. If there are more nodes than rows, those that lead, have a problem or
 * changed most have rows of their own, and the last row stands for all others.
 */
import { type LaneActivity, chooseLanes } from "./lane-choice.ts";
import type { TimelineColumns } from "./timeline-columns.ts";
import { type NodeTrack, isMemberCode } from "../../history/fold/index.ts";
import { type TimelineProblems, firstRangeAfter } from "./timeline-problems.ts";
import type { TimelineRow, TimelineStrip } from "./timeline-scene.ts";

/** The least height: that of the text beside it. */
export const ROW_PX = 13;
/** Few rows may be higher, so that they fill the timeline. */
const MAX_ROW_PX = 24;

/** A lane, summed up for the visible window. */
interface LaneInView extends LaneActivity {
  readonly lane: NodeTrack;
}

export interface ChosenRow {
  readonly row: TimelineRow;
  /** One for each look: of nodes that had the same status all the time, one stands for all. */
  readonly lanes: readonly NodeTrack[];
  /** Those of its nodes that have a problem in view. */
  readonly troubled: readonly NodeTrack[];
}

/** `nameOf`: the short name of a node, where there is one. */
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
  // All lanes that begin with the connection have no change there.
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
