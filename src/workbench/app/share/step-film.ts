/** Films slow motion: the image of each step, for long enough to read its caption. */
import { PALETTES } from "#viewer/core/picture/theme/index.ts";
import type { SlowMotion } from "../store/index.ts";
import type { FilmDeps } from "./film.ts";
import { drawGraphImage } from "./image-file.ts";
import { VIDEO_WIDTH, evenPixels, nextFrame, recordVideo } from "./video-recorder.ts";

export const FILMED_STEP_MS = 4_000;

/** Records the steps as a video, while the page stays at its own step. `over` ends it early. */
export function filmSteps(
  slowMotion: SlowMotion,
  deps: FilmDeps,
  over: AbortSignal,
): Promise<Blob> {
  const { store, composer, theme, title, onProgress } = deps;
  const { steps } = slowMotion.replay;
  const atStart = { ...store.getState(), showsBallots: false };
  const image = document.createElement("canvas");
  const canvas = document.createElement("canvas");

  const drawStep = (step: number, ratio: number): HTMLCanvasElement => {
    const state = { ...atStart, slowMotion: { ...slowMotion, step } };
    const scene = composer.compose(state, theme)?.scene;
    if (scene !== undefined) drawGraphImage(image, scene, state, title, ratio);
    return image;
  };

  const ratio = VIDEO_WIDTH / drawStep(0, 1).width;
  canvas.width = VIDEO_WIDTH;

  // Make the video as tall as the step with the longest caption.
  canvas.height = evenPixels(Math.max(...steps.map((_, step) => drawStep(step, ratio).height)));
  const context = canvas.getContext("2d");
  if (context === null) throw new Error("Not enough memory for a video.");

  context.fillStyle = PALETTES[theme].background;
  const draw = (): void => {
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.drawImage(image, 0, 0);
  };

  const play = async (now: () => number): Promise<void> => {
    for (let step = 0; step < steps.length && !over.aborted; step++) {
      drawStep(step, ratio);
      const began = now();
      for (let part = 0; part < 1 && !over.aborted;) {
        // Keep redrawing the same image, because a canvas that isn't drawn on yields no video
        // frames.
        draw();
        onProgress((step + part) / steps.length);
        await nextFrame();
        part = (now() - began) / FILMED_STEP_MS;
      }
    }
  };

  drawStep(0, ratio);
  return recordVideo({ canvas, draw, play }, over);
}
