/** Records a canvas as a video, in real time. A hidden tab draws nothing, so the recording pauses there. */

/** VP9 comes first: Chromium's VP8 encoder falls behind on a busy machine, and loses the end. */
const FORMATS = [
  { name: "WebM", type: "video/webm;codecs=vp9" },
  { name: "WebM", type: "video/webm" },
  { name: "MP4", type: "video/mp4" },
] as const;
const FRAMES_PER_SECOND = 30;
const BITS_PER_SECOND = 6_000_000;
/** A smaller file has a header at most, and no picture. */
const LEAST_BYTES = 500;

export const VIDEO_WIDTH = 1_280;
/** How long to wait for the encoder's first frame, which takes seconds on a slow machine. */
const FIRST_PICTURE_MS = 20_000;

interface Footage {
  readonly canvas: HTMLCanvasElement;
  /** Draws the first picture, as often as the encoder needs. */
  readonly draw: () => void;
  /** Draws all further pictures; the video ends when it resolves. `now` is the video's clock. */
  readonly play: (now: () => number) => Promise<void>;
  /** Called when the recording pauses or resumes. */
  readonly onPause?: (isPaused: boolean) => void;
}

/** The format in which this browser records; undefined if it can't. */
export function videoFormat(): (typeof FORMATS)[number] | undefined {
  if (typeof MediaRecorder === "undefined") return undefined;
  return FORMATS.find(({ type }) => MediaRecorder.isTypeSupported(type));
}

/** Records the canvas while `play` runs. An error's message is worded for the viewer. */
export async function recordVideo(
  { canvas, draw, play, onPause }: Footage,
  over: AbortSignal,
): Promise<Blob> {
  const format = videoFormat();
  if (format === undefined) throw new Error("This browser can't record videos.");

  draw();
  const recorder = new MediaRecorder(canvas.captureStream(FRAMES_PER_SECOND), {
    mimeType: format.type,
    videoBitsPerSecond: BITS_PER_SECOND,
  });
  const parts: Blob[] = [];
  let hasStarted = false;
  recorder.addEventListener("dataavailable", ({ data }) => parts.push(data));
  recorder.addEventListener("start", () => {
    hasStarted = true;
  });
  const hasFailed = new Promise<boolean>((resolve) => {
    recorder.addEventListener("stop", () => resolve(false));
    recorder.addEventListener("error", () => resolve(true));
  });

  // With a time slice, Chromium would not write the video's duration.
  recorder.start();
  const { now, stop } = pauseWhileHidden(recorder, onPause);
  const began = now();

  // Wait for the encoder's first frame: whatever played before it would be missing from the video.
  const isWaiting = (): boolean => !hasStarted && !over.aborted && now() - began < FIRST_PICTURE_MS;
  try {
    while (isWaiting()) {
      await nextFrame();
      draw();
    }
    await play(now);
  } finally {
    stop();
    recorder.stop();
  }

  if (await hasFailed) throw new Error("The browser stopped the recording.");
  const video = new Blob(parts, { type: format.type.replace(/;.*/, "") });
  if (video.size >= LEAST_BYTES) return video;
  throw new Error("This browser recorded an empty video. Try Chrome or Firefox.");
}

/** Pauses the recorder while the tab is hidden. `now` is a clock that leaves those times out. */
function pauseWhileHidden(
  recorder: MediaRecorder,
  onPause: Footage["onPause"],
): { now: () => number; stop: () => void } {
  let pausedAt = 0;
  let pausedMs = 0;

  const follow = (): void => {
    const { hidden } = document;
    if (recorder.state !== (hidden ? "recording" : "paused")) return;

    if (hidden) {
      recorder.pause();
      pausedAt = performance.now();
    } else {
      recorder.resume();
      pausedMs += performance.now() - pausedAt;
    }
    onPause?.(hidden);
  };

  document.addEventListener("visibilitychange", follow);
  return {
    now: () => performance.now() - pausedMs,
    stop: () => document.removeEventListener("visibilitychange", follow),
  };
}

/** Rounds a length up to an even number, because encoders need an even width and height. */
export function evenPixels(length: number): number {
  return 2 * Math.ceil(length / 2);
}

export function nextFrame(): Promise<void> {
  return new Promise((resolve) => requestAnimationFrame(() => resolve()));
}
