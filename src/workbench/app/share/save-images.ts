/** Draws and saves images of the graph and of the sequence diagram, each with its caption. */
import { PNG_RATIO, drawCaptioned, drawGraphImage, graphSvg, withCaption } from "./image-file.ts";
import { canvasAsPng } from "#viewer/app/paint/index.ts";
import { captionOf } from "./caption.ts";
import { withPaneOfImage } from "./image-pane.ts";
import type { AppState } from "../store/index.ts";
import { shareText } from "./export.text.ts";
import { type SequenceFormat, sequenceSaver } from "../sequence/index.ts";
import { saveFile } from "./saving.ts";
import type { ShareInput } from "./save-files.ts";
import { slowMotionWithoutLabels } from "./without-labels.ts";

export type ImageKind = "graph" | "sequence";
type ImageDeps = Pick<
  ShareInput,
  "store" | "imageState" | "composer" | "title" | "theme" | "keepsTexts"
>;

export async function saveImage(
  shared: ImageDeps,
  kind: ImageKind,
  format: SequenceFormat,
): Promise<string> {
  const name = `raftglass${kind === "sequence" ? "-diagram" : ""}.${format}`;
  if (format === "svg") return saveFile(name, await imageSvg(shared, kind), "image/svg+xml");
  const canvas = document.createElement("canvas");
  await drawImage(canvas, kind, shared, PNG_RATIO);
  return saveFile(name, await canvasAsPng(canvas), "image/png");
}

/**
 * Returns the app's state that an image and its caption show. The sequence diagram is saved as it
 * is on the page, so it always gets the current state.
 */
export function stateOfImage(shared: ImageDeps, kind: ImageKind): AppState {
  const state =
    kind === "sequence"
      ? { ...shared.store.getState(), showsBallots: false }
      : withPaneOfImage(shared.imageState());
  if (shared.keepsTexts || state.slowMotion === undefined) return state;
  return { ...state, slowMotion: slowMotionWithoutLabels(state.slowMotion) };
}

/**
 * Draws an image with its caption. Rejects with a message for the viewer if there is nothing yet.
 */
export async function drawImage(
  canvas: HTMLCanvasElement,
  kind: ImageKind,
  shared: ImageDeps,
  ratio: number,
): Promise<void> {
  const { composer, title, theme } = shared;
  const state = stateOfImage(shared, kind);
  if (kind === "sequence") {
    const image = await createImageBitmap(await sequenceFile("png", shared));
    drawCaptioned(canvas, image, captionOf(state, title), theme);
    return;
  }

  const scene = composer.compose(state, theme)?.scene;
  if (scene === undefined) throw new Error(shareText.nothing);

  drawGraphImage(canvas, scene, state, title, ratio, shared.keepsTexts);
}

async function imageSvg(shared: ImageDeps, kind: ImageKind): Promise<string> {
  const { composer, title, theme } = shared;
  const state = stateOfImage(shared, kind);
  if (kind === "graph") {
    const scene = composer.compose(state, theme)?.scene;
    if (scene === undefined) throw new Error(shareText.nothing);
    return graphSvg(scene, state, title, shared.keepsTexts);
  }
  const svg = await (await sequenceFile("svg", shared)).text();
  return withCaption(svg, captionOf(state, title), theme);
}

async function sequenceFile(format: SequenceFormat, { keepsTexts }: ImageDeps): Promise<Blob> {
  const sequence = await sequenceSaver.getState().save?.(format, keepsTexts);
  if (sequence === undefined) throw new Error(shareText.nothing);
  return sequence.file;
}
