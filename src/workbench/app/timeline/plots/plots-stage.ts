/** Draws the plots below the timeline with uPlot. They share its time window and redraw with it. */
import uPlot from "uplot";
import {
  type LookOf,
  PALETTES,
  type Palette,
  type ThemeName,
  kindStyle,
} from "#viewer/core/picture/theme/index.ts";
import type { TimeWindow } from "#workbench/core/picture/axis/time-window.ts";
import type { PlotData } from "#workbench/core/history/tell/figures/index.ts";
import { onCanvasReset } from "../../browser/index.ts";

export interface PlotsInput {
  readonly plotted: PlotData;
  readonly theme: ThemeName;
  readonly window: TimeWindow;
  /** The timeline's width, and the x at which its time axis begins, in CSS pixels. */
  readonly width: number;
  readonly left: number;
  /** The playhead's time; undefined while live. */
  readonly playheadTime: number | undefined;
}

interface PlotsDeps {
  readonly lookOf: LookOf;
  seek(at: number): void;
  /** The index of the data point under the pointer; undefined when it has left. */
  onHover(step: number | undefined): void;
}

export interface PlotsStage {
  draw(input: PlotsInput): void;
  close(): void;
}

/** The heights of the two plots, in CSS pixels. */
const RATES_HEIGHT = 56;
const ACTIVE_HEIGHT = 40;
const PADDING: uPlot.Padding = [4, 0, 4, 0];
interface PlotHosts {
  readonly rates: HTMLElement;
  readonly active: HTMLElement;
}

export function mountPlots(hosts: PlotHosts, deps: PlotsDeps): PlotsStage {
  let input: PlotsInput | undefined;
  let kinds = "";
  let plots: uPlot[] = [];
  const now = (): PlotsInput | undefined => input;

  const make = (first: PlotsInput): void => {
    for (const plot of plots) plot.destroy();
    const rates = [strong, ...first.plotted.kinds.map(({ kind }) => colorOf(deps.lookOf(kind)))];

    plots = [
      plotIn(hosts.rates, { now, deps, height: RATES_HEIGHT, lines: rates, isFilled: false }),
      plotIn(hosts.active, {
        now,
        deps,
        height: ACTIVE_HEIGHT,
        lines: [follower],
        isFilled: true,
      }),
    ];
  };

  const draw = (next: PlotsInput): void => {
    const { plotted, width, left } = next;
    const isOther = input?.left !== left;
    const isWider = input?.width !== width;
    input = next;
    const names = JSON.stringify(plotted.kinds.map(({ kind }) => deps.lookOf(kind)));
    if (plots.length === 0 || names !== kinds || isOther) {
      make(next);
    } else if (isWider) {
      for (const plot of plots) plot.setSize({ width, height: plot.height });
    }

    kinds = names;
    const rates = [plotted.perSecond, ...plotted.kinds.map(({ perSecond }) => perSecond)];
    plots[0]?.setData(dataOf(plotted.at, rates));
    plots[1]?.setData(dataOf(plotted.at, [plotted.active]));
  };

  // A redraw wouldn't do: uPlot remembers the colours and the font that it gave to the old context.
  const remake = (): void => {
    if (input === undefined) return;
    make(input);
    draw(input);
  };

  const closers = [hosts.rates, hosts.active].map((host) => onCanvasReset(host, remake));
  return {
    draw,
    close() {
      for (const close of closers) close();
      for (const plot of plots) plot.destroy();
      plots = [];
    },
  };
}

type Color = (palette: Palette, theme: ThemeName) => string;
const strong: Color = ({ ink }) => ink;
const faint: Color = ({ muted }) => muted;
const follower: Color = ({ status }) => status.follower;
const colorOf =
  (kind: string): Color =>
  (_, theme) =>
    kindStyle(kind).color[theme];

interface PlotOptions {
  readonly now: () => PlotsInput | undefined;
  readonly deps: PlotsDeps;
  readonly height: number;
  readonly lines: readonly Color[];
  readonly isFilled: boolean;
}

function plotIn(host: HTMLElement, { now, deps, height, lines, isFilled }: PlotOptions): uPlot {
  const themed = (color: Color): string => {
    const theme = now()?.theme ?? "light";
    return color(PALETTES[theme], theme);
  };

  const stepped = uPlot.paths.stepped?.({ align: 1 });
  const axis: uPlot.Axis = {
    size: now()?.left ?? 0,
    gap: 6,
    space: height / 2,
    stroke: () => themed(faint),
    font: `11px ${getComputedStyle(host).fontFamily}`,
    // The steps allowed between axis labels. They are whole numbers, because the values are counts.
    incrs: [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 50_000, 100_000],
    grid: { stroke: () => `${themed(faint)}33`, width: 1 },
    ticks: { show: false },
  };

  const options: uPlot.Options = {
    width: now()?.width ?? 1,
    height,
    padding: PADDING,
    legend: { show: false },
    cursor: { y: false, points: { show: false }, drag: { x: false, y: false } },
    scales: {
      x: { time: false, range: () => windowOf(now()) },
      y: { range: (_, __, most) => [0, Math.max(1, most ?? 0) * 1.08] },
    },
    axes: [{ show: false }, axis],
    series: [
      {},
      ...lines.map((color) => ({
        stroke: () => themed(color),
        width: 1.5,
        points: { show: false },
        ...(isFilled ? { fill: () => `${themed(color)}2e` } : {}),
        ...(stepped === undefined ? {} : { paths: stepped }),
      })),
    ],
    hooks: {
      draw: [(plot) => drawPlayhead(plot, now()?.playheadTime, themed(strong))],
      setCursor: [(plot) => deps.onHover(plot.cursor.idx ?? undefined)],
    },
  };

  const plot = new uPlot(options, [[], ...lines.map(() => [])], host);
  plot.over.addEventListener("click", (event) => deps.seek(plot.posToVal(event.offsetX, "x")));
  return plot;
}

function windowOf(input: PlotsInput | undefined): uPlot.Range.MinMax {
  return input === undefined ? [0, 1] : [input.window.from, input.window.to];
}

/** Copies the data into mutable arrays. uPlot doesn't change them, but its types require that. */
function dataOf(at: readonly number[], lines: readonly (readonly (number | null)[])[]) {
  return [[...at], ...lines.map((line) => [...line])] satisfies uPlot.AlignedData;
}

function drawPlayhead(plot: uPlot, playheadTime: number | undefined, color: string): void {
  if (playheadTime === undefined) return;
  const { ctx, bbox } = plot;
  const x = Math.round(plot.valToPos(playheadTime, "x", true));
  if (x < bbox.left || x > bbox.left + bbox.width) return;
  ctx.save();
  ctx.fillStyle = color;
  ctx.fillRect(x, 0, Math.max(1, Math.round(uPlot.pxRatio)), ctx.canvas.height);
  ctx.restore();
}
