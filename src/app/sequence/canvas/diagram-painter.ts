/** Paints the diagram: lanes and labels in every frame, arrows once on strips. */
import { type Point, instant } from "../../../core/base/index.ts";
import {
  ARROW_FLAG,
  type Arrows,
  type DiagramComposer,
  type DiagramInput,
  type DiagramScene,
  ArrowLabels,
  arrowText,
  axesOf,
  createArrows,
  divisionMs,
  laneText,
  laneUnder,
} from "../../../core/picture/diagram/index.ts";
import { PALETTES, type ThemeName } from "../../../core/picture/theme/index.ts";
import { paintSelected } from "./paint-arrows.ts";
import { paintLines, paintMargins, paintTicks } from "./paint-ground.ts";
import { paintLabels, paintMoment, paintRemarks, paintVeil } from "./paint-moment.ts";
import { KindPens } from "./kind-pens.ts";
import { ArrowStrips } from "./arrow-strips.ts";

type Context = CanvasRenderingContext2D;

export interface PaintedDiagram {
  readonly scene: DiagramScene;
  /** The selected arrow, if it is visible. */
  readonly selected: { readonly arrows: Arrows; readonly arrow: number } | undefined;
  /** Events in the window, and how many of them are not drawn. */
  readonly events: number;
  readonly leftOut: number;
  /** Some strips are stretched: another frame is needed. */
  readonly isRough: boolean;
}

export interface DiagramStyle {
  readonly theme: ThemeName;
  /** The data is out of date and must not look live. */
  readonly greyed: boolean;
}

/** An arrow is identified by its first event. `text` describes it in a sentence. */
export type DiagramTarget =
  | { readonly type: "arrow"; readonly seq: number; readonly text: string }
  | { readonly type: "node"; readonly uuid: string; readonly text: string };

/** One painter serves one timeline. */
export interface DiagramPainter {
  resize(width: number, height: number, ratio: number): void;
  paint(input: DiagramInput, style: DiagramStyle): PaintedDiagram;
  /** The arrow or node under a point of the last frame. */
  under(at: Point): DiagramTarget | undefined;
}

export function createDiagramPainter(
  canvas: HTMLCanvasElement,
  composer: DiagramComposer,
): DiagramPainter {
  return new DiagramCanvasPainter(canvas, composer);
}

class DiagramCanvasPainter implements DiagramPainter {
  readonly #canvas: HTMLCanvasElement;
  readonly #context: Context | null;
  readonly #composer: DiagramComposer;
  readonly #strips = new ArrowStrips();
  readonly #selection = createArrows();
  #pens: KindPens | undefined;
  #ratio = 1;
  #last: DiagramScene | undefined;

  constructor(canvas: HTMLCanvasElement, composer: DiagramComposer) {
    this.#canvas = canvas;
    this.#context = canvas.getContext("2d", { alpha: false });
    this.#composer = composer;
  }

  resize(width: number, height: number, ratio: number): void {
    const [w, h] = [Math.round(width * ratio), Math.round(height * ratio)];
    this.#ratio = ratio;
    if (this.#canvas.width === w && this.#canvas.height === h) return;
    this.#canvas.width = w;
    this.#canvas.height = h;
  }

  paint(input: DiagramInput, { theme, greyed }: DiagramStyle): PaintedDiagram {
    const scene = this.#composer.composeGround(input);
    this.#last = scene;
    const arrow = this.#selectedIn(input);
    const selected = arrow === undefined ? undefined : { arrows: this.#selection, arrow };
    const context = this.#context;
    if (context !== null) {
      const palette = PALETTES[theme];
      this.#units(context);
      context.fillStyle = palette.background;
      context.fillRect(0, 0, scene.size.width, scene.size.height);
      paintTicks(context, scene, palette);
      this.#paintPlot(context, scene, input, theme, arrow);
      if (greyed) veil(context, scene, palette.background);
      paintMargins(context, scene, palette);
      paintMoment(context, scene, palette, theme);
    }
    const { events, leftOut, isRough } = this.#strips;
    return { scene, selected, events, leftOut, isRough };
  }

  under(at: Point): DiagramTarget | undefined {
    if (this.#last === undefined) return undefined;
    const { plot } = this.#last;
    const hit = at.x >= plot.x && at.y >= plot.y ? this.#strips.under(at) : undefined;
    if (hit !== undefined) {
      const text = arrowText(hit.arrows, hit.arrow, this.#last);
      return { type: "arrow", seq: hit.arrows.seq[hit.arrow] ?? 0, text };
    }
    const uuid = laneUnder(this.#last, at);
    const lane = this.#last.lanes.find((one) => one.uuid === uuid);
    return lane && { type: "node", uuid: lane.uuid, text: laneText(lane) };
  }

  #units(context: Context): void {
    context.setTransform(this.#ratio, 0, 0, this.#ratio, 0, 0);
  }

  #paintPlot(
    context: Context,
    scene: DiagramScene,
    input: DiagramInput,
    theme: ThemeName,
    selected: number | undefined,
  ): void {
    const palette = PALETTES[theme];
    const { orientation, kindName } = scene;
    if (this.#pens?.theme !== theme) this.#pens = new KindPens(theme);
    const pens = this.#pens;
    const style = { pens, kindName, palette, orientation, ratio: this.#ratio };
    const labels = new ArrowLabels(scene);
    context.save();
    clipTo(context, scene);
    context.setTransform(1, 0, 0, 1, 0, 0);
    const now = performance.now();
    this.#strips.paint({ context, composer: this.#composer, input, style, labels, now });
    this.#units(context);
    // Lanes are drawn over the arrows: many arrows would hide them.
    paintLines(context, scene, palette);
    if (selected !== undefined) paintSelected(context, this.#selection, selected, style);
    paintLabels(context, labels.list, palette);
    paintVeil(context, scene, palette);
    paintRemarks(context, scene, palette);
    context.restore();
  }

  /** Composes the arrow of the selected event, which may stand for others too. */
  #selectedIn(input: DiagramInput): number | undefined {
    const event = input.selectedEvent;
    const seen = event === undefined ? undefined : input.timeline.eventAt(event);
    if (seen === undefined) return undefined;
    const axes = axesOf(input);
    const division = divisionMs(axes.msPerPx);
    const from = Math.floor(seen.at / division) * division;
    const range = { from: instant(from), to: instant(from + division) };
    const arrows = this.#selection;
    this.#composer.composeArrows(arrows, input, axes, range);
    for (let n = 0; n < arrows.count; n++) {
      if (((arrows.flags[n] ?? 0) & ARROW_FLAG.selected) !== 0) return n;
    }
    return undefined;
  }
}

/** Fades a diagram that is out of date. */
function veil(context: Context, { size }: DiagramScene, color: string): void {
  context.globalAlpha = 0.5;
  context.fillStyle = color;
  context.fillRect(0, 0, size.width, size.height);
  context.globalAlpha = 1;
}

/** Clips to the plot and to the live time: arrows still in flight end there. */
function clipTo(context: Context, scene: DiagramScene): void {
  const { plot, size, livePosition, orientation } = scene;
  const pad = 8;
  context.beginPath();
  if (orientation === "across") {
    const end = Math.min(plot.x + plot.width + pad, livePosition + pad);
    context.rect(plot.x - pad, plot.y - 4, Math.max(0, end - plot.x + pad), size.height);
  } else {
    const end = Math.min(plot.y + plot.height + pad, livePosition + pad);
    context.rect(plot.x - pad, plot.y - pad, size.width, Math.max(0, end - plot.y + pad));
  }
  context.clip();
}
