/** Records a video of the graph with its caption: in real time, while the page is visible. */
import { instant } from "../../core/base/index.ts";
import type { ThemeName } from "../../core/picture/theme/index.ts";
import { ScenePainter, canvasPen } from "../graph/paint/index.ts";
import type { Actions, AppStore } from "../store/index.ts";
import { filmCaptionOf } from "./caption.ts";
import type { ImageComposer } from "./image-scene.ts";
import { captionHeight, captionLayout, paintCaption } from "./paint-caption.ts";
import type { TimeRange } from "./time-range.ts";
import { withDuration } from "./webm-duration.ts";

interface Film {
  /** Rejects with a sentence. */
  readonly done: Promise<Blob>;
  /** Ends the film early and keeps what has been recorded. */
  stop(): void;
}

interface FilmDeps {
  readonly store: AppStore;
  readonly actions: Actions;
  readonly composer: ImageComposer;
  readonly theme: ThemeName;
  readonly title: string;
  readonly onProgress: (part: number) => void;
}

const TYPES = ["video/webm;codecs=vp9", "video/webm;codecs=vp8", "video/webm"];
const FRAMES_PER_SECOND = 30;
const BITS_PER_SECOND = 6_000_000;
/** The longest film, because it is held in memory. */
const LONGEST_MS = 120_000;
const WIDTH = 1_280;
const CHUNK_MS = 100;
/** A slow machine's encoder needs seconds for its first picture. */
const FIRST_PICTURE_MS = 20_000;

/** The video format; undefined where the browser can't record any. */
export function filmType(): string | undefined {
  if (typeof MediaRecorder === "undefined" || !("captureStream" in HTMLCanvasElement.prototype)) {
    return undefined;
  }
  return TYPES.find((type) => MediaRecorder.isTypeSupported(type));
}

/** The part of a time range that fits into a film. */
export function filmedTimeRange({ from, to }: TimeRange): TimeRange {
  return { from, to: instant(Math.min(to, from + LONGEST_MS)) };
}

export function startFilm(timeRange: TimeRange, deps: FilmDeps): Film {
  const over = new AbortController();
  const stop = (): void => over.abort();
  return { stop, done: restorePlayheadAfter(deps, () => record(timeRange, deps, over.signal)) };
}

/** Filming changes speed and loop, which are restored afterwards. */
async function restorePlayheadAfter(
  { store, actions }: FilmDeps,
  make: () => Promise<Blob>,
): Promise<Blob> {
  const { session, time } = store.getState();
  try {
    return await make();
  } finally {
    if (store.getState().session?.name === session?.name) {
      const playhead = await actions.openPlayhead();
      playhead?.pause();
      playhead?.setSpeed(time?.speed ?? 1);
      playhead?.setLoop(time?.loop);
    }
  }
}

async function record(timeRange: TimeRange, deps: FilmDeps, over: AbortSignal): Promise<Blob> {
  const { store, actions, onProgress } = deps;
  const { from, to } = filmedTimeRange(timeRange);
  const type = filmType();
  if (type === undefined) throw new Error("This browser can't record WebM videos.");
  const playhead = await actions.openPlayhead();
  if (playhead === undefined) throw new Error("There is nothing to record.");
  // A loop would jump back before its last frame is drawn.
  playhead.setLoop(undefined);
  playhead.setSpeed(1);
  playhead.seek(from);
  await nextFrame();
  const canvas = document.createElement("canvas");
  const draw = createFrameDrawer(canvas, deps);
  draw();
  const recorder = new MediaRecorder(canvas.captureStream(FRAMES_PER_SECOND), {
    mimeType: type,
    videoBitsPerSecond: BITS_PER_SECOND,
  });
  const parts: Blob[] = [];
  let hasPicture = false;
  recorder.addEventListener("dataavailable", ({ data }) => {
    parts.push(data);
    // Before the first picture nothing is written, or a single byte of the file's head.
    hasPicture ||= data.size > 1;
  });
  const stopped = new Promise<void>((resolve, reject) => {
    recorder.addEventListener("stop", () => resolve());
    recorder.addEventListener("error", () =>
      reject(new Error("The browser stopped the recording.")),
    );
  });
  recorder.start(CHUNK_MS);
  const began = performance.now();
  // What plays before the encoder is ready would be missing in the film.
  const isWaiting = (): boolean =>
    !hasPicture && !over.aborted && performance.now() - began < FIRST_PICTURE_MS;
  while (isWaiting()) {
    await nextFrame();
    draw();
  }
  // At the newest instant, playing would start the source itself.
  let isAtEnd = from >= to;
  if (!isAtEnd) playhead.play();
  const name = store.getState().session?.name;
  while (!over.aborted) {
    await nextFrame();
    const { session } = store.getState();
    const at = session?.playheadTime() ?? Infinity;
    const isElsewhere = session?.name !== name;
    if (!isElsewhere && !isAtEnd && at >= to) {
      isAtEnd = true;
      // If the range ends at the newest instant, the picture is live by now and may go on.
      (await actions.openPlayhead())?.seek(to);
    }
    draw();
    onProgress(Math.min(1, (at - from) / Math.max(1, to - from)));
    const filmed = performance.now() - began;
    if (isElsewhere || filmed > LONGEST_MS + FIRST_PICTURE_MS) break;
    const isOver = isAtEnd || session?.isPaused?.() === true;
    if (isOver) break;
  }
  recorder.stop();
  await stopped;
  const whole = new Blob(parts, { type: "video/webm" });
  if (whole.size === 0)
    throw new Error("The browser recorded nothing. Choose a longer time range.");
  return withDuration(whole);
}

/** Each call draws the instant in view. */
function createFrameDrawer(canvas: HTMLCanvasElement, deps: FilmDeps): () => void {
  const { store, composer, theme, title } = deps;
  const graph = document.createElement("canvas");
  const painter = new ScenePainter(graph);
  const context = canvas.getContext("2d");
  if (context === null) throw new Error("Not enough memory for a video.");
  let graphHeight = 0;
  let drawnAt = -Infinity;
  return () => {
    const now = performance.now();
    const state = { ...store.getState(), slowMotion: undefined };
    const composed = composer.compose(state, theme, now - drawnAt);
    drawnAt = now;
    if (composed === undefined) return;
    const { scene, backdropChanged } = composed;
    const { width, height } = scene.size;
    painter.resize(width, height, Math.max(1, WIDTH / width));
    painter.paint(scene, backdropChanged);
    const layout = captionLayout(filmCaptionOf(state, title, scene));
    if (graphHeight === 0) {
      // The size stays fixed even if nodes join. Encoders need even numbers.
      canvas.width = 2 * Math.ceil(graph.width / 2);
      graphHeight = (canvas.width * height) / width;
      const whole = graphHeight + captionHeight(layout, canvas.width);
      canvas.height = 2 * Math.ceil(whole / 2);
    }
    context.drawImage(graph, 0, 0, canvas.width, graphHeight);
    paintCaption(canvasPen(context), layout, { width: canvas.width, height: graphHeight }, theme);
  };
}

function nextFrame(): Promise<void> {
  return new Promise((resolve) => requestAnimationFrame(() => resolve()));
}
