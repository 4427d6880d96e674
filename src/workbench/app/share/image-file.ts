/** Images with a caption: the graph, or the sequence of messages, as canvas, PNG and SVG. */
import { extendedSvg, sizeOfSvg } from "#viewer/core/picture/pen/svg-pen.ts";
import type { Scene } from "#viewer/core/picture/scene/index.ts";
import type { ThemeName } from "#viewer/core/picture/theme/index.ts";
import { ScenePainter, canvasPen } from "#viewer/app/paint/index.ts";
import type { AppState } from "../store/index.ts";
import { captionOf } from "./caption.ts";
import { sceneSvg } from "./graph-svg.ts";
import { hasPane, paintPane } from "./image-pane.ts";
import { PANE_WIDTH } from "./pane-painter.ts";
import { type ImageCaption, captionHeight, captionLayout, paintCaption } from "./paint-caption.ts";
import { sessionTitle } from "../store/session-title.ts";
import { leadershipSentence, describeHealth } from "../ui/status/index.ts";

/** Pixels of the PNG per unit of the scene: sharp on a large screen. */
export const PNG_RATIO = 2;

/** Draws graph, pane and caption; the canvas gets the size that they need. */
export function drawGraphImage(
  canvas: HTMLCanvasElement,
  scene: Scene,
  state: AppState,
  title: string,
  ratio: number,
  keepsTexts = false,
): void {
  const graph = document.createElement("canvas");
  const painter = new ScenePainter(graph);
  painter.resize(scene.size.width, scene.size.height, ratio);
  painter.paint(scene, true);
  const image = hasPane(state) ? withPane(graph, scene, state, keepsTexts) : graph;
  drawCaptioned(canvas, image, captionOf(state, title, scene), scene.theme);
}

function withPane(
  graph: HTMLCanvasElement,
  scene: Scene,
  state: AppState,
  keepsTexts: boolean,
): HTMLCanvasElement {
  const scale = graph.width / scene.size.width;
  const canvas = document.createElement("canvas");
  canvas.width = graph.width + PANE_WIDTH * scale;
  canvas.height = graph.height;
  const context = canvas.getContext("2d");
  if (context === null) return graph;

  context.drawImage(graph, 0, 0);
  context.scale(scale, scale);
  paintPane(canvasPen(context), scene, state, keepsTexts);
  return canvas;
}

export function drawCaptioned(
  canvas: HTMLCanvasElement,
  image: HTMLCanvasElement | ImageBitmap,
  caption: ImageCaption,
  theme: ThemeName,
): void {
  const layout = captionLayout(caption);
  canvas.width = image.width;
  canvas.height = image.height + Math.ceil(captionHeight(layout, image.width));
  const context = canvas.getContext("2d");
  if (context === null) return;
  context.drawImage(image, 0, 0);
  paintCaption(canvasPen(context), layout, image, theme);
}

/** Puts a caption below an SVG image of the graph or the sequence. */
export function withCaption(svg: string, caption: ImageCaption, theme: ThemeName): string {
  const image = sizeOfSvg(svg);
  const layout = captionLayout(caption);
  const size = { ...image, height: image.height + captionHeight(layout, image.width) };
  return extendedSvg(svg, size, (pen) => paintCaption(pen, layout, image, theme));
}

export function graphSvg(scene: Scene, state: AppState, title: string, keepsTexts = false): string {
  const { session } = state;
  const status = session && describeHealth(state, session.playheadTime());
  const description = status === undefined ? "" : `${leadershipSentence(status)}. ${status.quorum}`;
  const name = session === undefined ? "Raftglass" : sessionTitle(session);
  const { size } = scene;
  const graph = sceneSvg(scene, name, description);
  const wider = { ...size, width: size.width + PANE_WIDTH };
  const svg = hasPane(state)
    ? extendedSvg(graph, wider, (pen) => paintPane(pen, scene, state, keepsTexts))
    : graph;

  return withCaption(svg, captionOf(state, title, scene), scene.theme);
}
