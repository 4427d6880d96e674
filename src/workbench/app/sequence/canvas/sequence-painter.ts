/**
 * Paints the sequence on its canvas. Lanes and labels are drawn in every frame, while the arrows
 * are copied from cached strips (see `arrow-strips.ts`).
 */
import { type Point, instant } from "#viewer/core/base/index.ts";
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import {
  ARROW_FLAG,
  type Arrows,
  type SequenceComposer,
  type SequenceInput,
  type SequenceScene,
  type RowsScene,
  ArrowLabels,
  arrowText,
  axesOf,
  createArrows,
  divisionMs,
  laneText,
  laneUnder,
} from "#workbench/core/picture/sequence/index.ts";
import { PALETTES } from "#viewer/core/picture/theme/index.ts";
import { canvasPen } from "#viewer/app/paint/index.ts";
import { ArrowStrips } from "./arrow-strips.ts";
import { paintSelected } from "./paint-arrows.ts";
import { type SequenceStyle, paintSequence } from "./paint-sequence.ts";
import { paintRows } from "./paint-rows.ts";

export interface PaintedSequence {
  readonly scene: SequenceScene;
  /** The selected arrow, if it is visible. */
  readonly selected: { readonly arrows: Arrows; readonly arrow: number } | undefined;
  /** Events in the window, and how many of them are not drawn. */
  readonly events: number;
  readonly leftOut: number;
  /** Whether some arrows are shown as stretched old images, so another frame must redraw them. */
  readonly isRough: boolean;
}

/**
 * What the pointer is on: an arrow (by the sequence number of its first event), a step of a replay,
 * or a node. `text` describes it in a sentence.
 */
export type SequenceTarget =
  | { readonly type: "arrow"; readonly seq: number; readonly text: string }
  | { readonly type: "step"; readonly step: ReplayStep; readonly text: string }
  | { readonly type: "node"; readonly uuid: string; readonly text: string };

export function laneTargetUnder(
  scene: SequenceScene | RowsScene,
  at: Point,
): SequenceTarget | undefined {
  const uuid = laneUnder(scene, at);
  const lane = scene.lanes.find((one) => one.uuid === uuid);
  return lane && { type: "node", uuid: lane.uuid, text: laneText(lane) };
}

/** Paints the sequence of one event log. Another event log needs a new painter. */
export class SequencePainter {
  readonly #canvas: HTMLCanvasElement;
  readonly #context: CanvasRenderingContext2D | null;
  readonly #composer: SequenceComposer;
  #strips = new ArrowStrips();
  readonly #selection = createArrows();
  #ratio = 1;
  #last: SequenceScene | undefined;
  /** The rows that were last painted, as JSON, to detect when nothing has changed. */
  #paintedRows = "";

  constructor(canvas: HTMLCanvasElement, composer: SequenceComposer) {
    this.#canvas = canvas;
    this.#context = canvas.getContext("2d", { alpha: false });
    this.#composer = composer;
  }

  resize(width: number, height: number, ratio: number): void {
    const w = Math.round(width * ratio);
    const h = Math.round(height * ratio);
    this.#ratio = ratio;
    if (this.#canvas.width === w && this.#canvas.height === h) return;
    this.#canvas.width = w;
    this.#canvas.height = h;
  }

  /** Forgets what has been painted, on the canvas and on the strips, after they were emptied. */
  forget(): void {
    this.#paintedRows = "";
    this.#strips = new ArrowStrips();
  }

  paint(input: SequenceInput, style: SequenceStyle): PaintedSequence {
    const scene = this.#composer.composeGround(input);
    this.#last = scene;
    this.#paintedRows = "";
    const arrow = this.#selectedIn(input);
    const selected = arrow === undefined ? undefined : { arrows: this.#selection, arrow };
    if (this.#context !== null) this.#draw(this.#context, scene, input, style, arrow);
    const { events, leftOut, isRough } = this.#strips;
    return { scene, selected, events, leftOut, isRough };
  }

  /** Paints the view with idle time folded, unless it is the same as in the last frame. */
  paintRows(scene: RowsScene, style: SequenceStyle): void {
    const context = this.#context;
    const ratio = this.#ratio;
    const rows = JSON.stringify([scene, style, ratio]);
    if (context === null || rows === this.#paintedRows) return;
    this.#paintedRows = rows;
    const pen = canvasPen(context);
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    pen.rect({ x: 0, y: 0, ...scene.size }, PALETTES[style.theme].background);
    paintRows(pen, scene, style);
  }

  /** The arrow or node under a point of the last frame. */
  under(at: Point): SequenceTarget | undefined {
    if (this.#last === undefined) return undefined;
    const { plot } = this.#last;
    const hit = at.x >= plot.x && at.y >= plot.y ? this.#strips.under(at) : undefined;
    if (hit !== undefined) {
      const text = arrowText(hit.arrows, hit.arrow, this.#last);
      return { type: "arrow", seq: hit.arrows.seq[hit.arrow] ?? 0, text };
    }
    return laneTargetUnder(this.#last, at);
  }

  #draw(
    context: CanvasRenderingContext2D,
    scene: SequenceScene,
    input: SequenceInput,
    look: SequenceStyle,
    selected: number | undefined,
  ): void {
    const composer = this.#composer;
    const ratio = this.#ratio;

    const style = {
      theme: look.theme,
      kindName: scene.kindName,
      lookOf: scene.lookOf,
      orientation: scene.orientation,
    };

    const pen = canvasPen(context);
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    pen.rect({ x: 0, y: 0, ...scene.size }, PALETTES[look.theme].background);

    paintSequence(pen, scene, look, {
      paintAll: () => {
        const labels = new ArrowLabels(scene);
        // Strips are placed in device pixels.
        context.resetTransform();

        this.#strips.paint({
          context,
          composer,
          input,
          style,
          ratio,
          labels,
          now: performance.now(),
        });

        context.scale(ratio, ratio);
        return labels.list;
      },
      paintSelected: () => {
        if (selected !== undefined) paintSelected(pen, this.#selection, selected, style);
      },
    });
  }

  /**
   * Lays out the arrows around the selected event in `#selection`, and returns the index of the one
   * that contains that event. An arrow may stand for several events.
   */
  #selectedIn(input: SequenceInput): number | undefined {
    const event = input.selectedEvent;
    const seen = event === undefined ? undefined : input.eventLog.eventAt(event);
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
