/** For logs of many Raft groups, band and lanes count leaders instead of naming one. */
import { withoutOverlap } from "./compose-band.ts";
import type { ChosenRow } from "./timeline-rows.ts";
import type { BandBar, PixelRange } from "./timeline-scene.ts";

export interface TimelineGroups {
  /** Beside the band: “streams”. */
  readonly label: string;
  /** Of a node's lane, or of the band, from left to right. */
  barsOf(
    uuid: string | undefined,
    x: (at: number) => number,
    range: PixelRange,
  ): readonly BandBar[];
  /** For the line that describes an instant. */
  leadersAt(at: number): string;
}

const LANE_PX = 18;

/** `usual`: the bars of the band without groups. Only its problems stay. */
export function groupBars(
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
