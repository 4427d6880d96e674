/** The plots below the timeline, loaded on first use. */
import { plotDataOf } from "#workbench/core/history/tell/figures/index.ts";
import type { DrawnTimeline } from "./canvas/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { lazyPart } from "../ui/lazy-part.tsx";
import type { DrawPlots } from "./plots/Plots.tsx";

export const TimelinePlots = lazyPart(async () => (await import("./plots/Plots.tsx")).Plots);

/** How many of the most frequent kinds of message get their own line, besides that of the total. */
const KINDS_PLOTTED = 3;

export function drawPlots(draw: DrawPlots | null, drawn: DrawnTimeline): void {
  if (draw === null) return;
  const { source, liveTime, ...rest } = drawn;
  const { history } = source;
  const known = { cluster: source.cluster(), until: history.eventLog.next };
  const { series, from } = history.read(known, instant(liveTime));
  draw({ ...rest, plotted: plotDataOf(series, from, liveTime, KINDS_PLOTTED) });
}
