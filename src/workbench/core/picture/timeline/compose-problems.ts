/**
 * Composes the coloured bands that show problems on the timeline. A member's problem lies behind
 * its lane, and one of the whole cluster around the band of leaders.
 */
import { type Point, displayText } from "#viewer/core/base/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { problemLabel } from "../problems/problem-look.ts";
import { problemBars, withoutOverlap } from "./compose-band.ts";
import type { TimelineColumns } from "./timeline-columns.ts";
import type { TimelineProblems } from "./timeline-problems.ts";
import type { ChosenRow } from "./timeline-rows.ts";
import type { BandBar, PixelRange, ProblemBand, TimelineScene } from "./timeline-scene.ts";

const BAND_PX = 18;
/** The pointer hits a band from this many pixels away, so that narrow ones can be hit too. */
const REACH_PX = 3;
/**
 * The pixels of a lane that must stay visible after a label, to show the status that the label
 * covers.
 */
const SAMPLE_PX = 12;

/**
 * Returns the bands of the problems in view. The scene must already have its rows and bars. `known`
 * are the columns that messages have confirmed.
 */
export function composeProblemBands(
  scene: TimelineScene,
  { ofMembers, risks }: TimelineProblems,
  rows: readonly ChosenRow[],
  known: TimelineColumns,
): readonly ProblemBand[] {
  const blind = scene.bars.filter(({ type }) => type === "gap");
  const onTimeline = (bars: readonly BandBar[]): readonly BandBar[] =>
    withoutOverlap(
      bars.map((bar) => ({ ...bar, x0: scene.left + bar.x0, x1: scene.left + bar.x1 })),
      blind,
    );

  const ofCluster = onTimeline(problemBars(risks, known, textsOf));
  const bands: ProblemBand[] = ofCluster.map((bar) => ({ ...bar, ...scene.band }));
  for (const [index, { row, troubled }] of rows.entries()) {
    const bars: BandBar[] = [];
    for (const { uuid, name } of troubled) {
      const who = row.type === "rest" ? `${displayText(name, 24)} ` : "";
      const texts = (problem: Problem) => textsOf(problem).map((text) => who + text);
      bars.push(...withoutOverlap(problemBars(ofMembers.get(uuid) ?? [], known, texts), bars));
    }

    const height = Math.min(BAND_PX, row.height - 1);
    const y = row.y + Math.floor((row.height - height) / 2);
    const sorted = bars.toSorted((a, b) => a.x0 - b.x0);
    bands.push(...onTimeline(sorted).map((bar) => ({ ...bar, y, height, row: index })));
  }

  return bands;
}

/**
 * Returns the possible labels of a problem's band, longest first. “unreachable” alone says little,
 * so the fault is added if all its links have the same one.
 */
function textsOf(problem: Problem): readonly string[] {
  const label = problemLabel(problem);
  const [fault, ...others] = new Set(problem.links.map((link) => link.fault));
  const isKnown = fault !== undefined && fault !== "closed" && others.length === 0;
  return isKnown && problem.kind === "unreachable" ? [`${label}: ${fault}`, label] : [label];
}

/**
 * Returns the x at which a label of this width begins on a lane's band, or undefined if the band is
 * too narrow. The label avoids covering a change of status. If it can't, it is placed only where it
 * covers at most a third of the band.
 */
export function labelStart(
  { runs }: TimelineScene,
  { row, x0, x1 }: ProblemBand,
  width: number,
): number | undefined {
  let from = x0;
  for (let run = 0; run < runs.count; run += 1) {
    if (runs.row[run] !== row) continue;
    for (const change of [runs.x0[run] ?? 0, runs.x1[run] ?? 0]) {
      if (change >= x1 || change >= from + width + SAMPLE_PX) break;
      // A change at the very beginning of the band may be covered, since the band's edge marks it.
      if (change > x0 + REACH_PX) from = Math.max(from, change);
    }
  }

  if (from + width <= x1) return from;
  return 3 * width <= x1 - x0 ? x0 : undefined;
}

/** The problem whose band is at that point. */
export function problemUnder(
  { bars, band, problems }: Pick<TimelineScene, "bars" | "band" | "problems">,
  { x, y }: Point,
): Problem | undefined {
  const inRow = [...bars.map((bar) => ({ ...bar, ...band })), ...problems].filter(
    (each) => each.problem !== undefined && y >= each.y && y < each.y + each.height,
  );
  const within = (reach: number) => (each: PixelRange) =>
    x >= each.x0 - reach && x < each.x1 + reach;
  return (inRow.find(within(0)) ?? inRow.find(within(REACH_PX)))?.problem;
}
