/** The plots below the tape, loaded on first use. */
import { timelineHistory } from "../../../core/history/fold/index.ts";
import { plotDataOf } from "../../../core/history/figures/index.ts";
import type { DrawnTape } from "./canvas/index.ts";
import { instant } from "../../../core/base/index.ts";
import { lazyPart } from "../../parts/lazy/lazy-part.tsx";
import type { DrawPlots } from "../plots/Plots.tsx";

export const TapePlots = lazyPart(async () => (await import("../plots/Plots.tsx")).Plots);

/** Beside the line of all messages: one for each of the most frequent kinds. */
const KINDS_PLOTTED = 3;

export function drawPlots(draw: DrawPlots | null, drawn: DrawnTape): void {
  if (draw === null) return;
  const { source, liveTime, ...rest } = drawn;
  const { timeline } = source;
  const known = { cluster: source.cluster(), until: timeline.next };
  const { series, from } = timelineHistory(timeline).read(known, instant(liveTime));
  draw({ ...rest, plotted: plotDataOf(series, from, liveTime, KINDS_PLOTTED) });
}
