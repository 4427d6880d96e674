/** Records a canvas as a video: in real time, while the page is visible. */
import { videoFormat } from "./video-encoders.ts";
import { withDuration } from "./webm-duration.ts";

export const VIDEO_WIDTH = 1_280;
/** How long to wait for the encoder's first frame, which takes seconds on a slow machine. */
const FIRST_PICTURE_MS = 20_000;

interface Footage {
  readonly canvas: HTMLCanvasElement;
  /** Draws the first picture, as often as the encoder needs. */
  readonly draw: () => void;
  /** Draws all further pictures; the video ends when it resolves. */
  readonly play: () => Promise<void>;
}

/** Records the canvas while `play` runs. An error's message is worded for the viewer. */
export async function recordVideo(
  { canvas, draw, play }: Footage,
  over: AbortSignal,
): Promise<Blob> {
  const format = videoFormat();
  if (format === undefined) throw new Error("This browser can't record videos.");

  draw();
  const encoding = format.start(canvas);
  const began = performance.now();

  // Wait for the encoder's first frame: whatever played before it would be missing from the video.
  const isWaiting = (): boolean =>
    !encoding.hasPicture() && !over.aborted && performance.now() - began < FIRST_PICTURE_MS;
  let whole: Blob;
  try {
    while (isWaiting()) {
      await nextFrame();
      draw();
    }
    await play();
  } finally {
    whole = await encoding.finish();
  }

  if (!encoding.hasPicture()) throw new Error("The browser recorded nothing.");
  return format.name === "WebM" ? withDuration(whole) : whole;
}

/** Rounds a length up to an even number, because encoders need an even width and height. */
export function evenPixels(length: number): number {
  return 2 * Math.ceil(length / 2);
}

export function nextFrame(): Promise<void> {
  return new Promise((resolve) => requestAnimationFrame(() => resolve()));
}
