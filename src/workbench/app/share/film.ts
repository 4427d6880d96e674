/** Films a time range: the graph with its caption, while the page plays it. */
import { type Instant, instant, memoizeWeak } from "#viewer/core/base/index.ts";
import type { ThemeName } from "#viewer/core/picture/theme/index.ts";
import { ScenePainter, canvasPen } from "#viewer/app/paint/index.ts";
import { Drawing } from "../store/drawing.ts";
import type { Actions, AppStore, Session } from "../store/index.ts";
import { filmCaptionOf } from "./caption.ts";
import type { ImageComposer } from "./image-scene.ts";
import { captionHeight, captionLayout, paintCaption } from "./paint-caption.ts";
import type { TimeRange } from "./time-range.ts";
import { VIDEO_WIDTH, evenPixels, nextFrame, recordVideo } from "./video-recorder.ts";

export interface FilmDeps {
  readonly store: AppStore;
  readonly actions: Actions;
  readonly composer: ImageComposer;
  readonly theme: ThemeName;
  readonly title: string;
  readonly onProgress: (part: number) => void;
}

/** The longest video. There is a limit because the video is held in memory. */
const LONGEST_MS = 120_000;
/**
 * How far filming may run over `LONGEST_MS`, because a slow machine plays slower than real time.
 */
const OVERTIME_MS = 20_000;

/** The part of a time range that fits into a film. */
export function filmedTimeRange({ from, to }: TimeRange): TimeRange {
  return { from, to: instant(Math.min(to, from + LONGEST_MS)) };
}

/**
 * Plays a time range and records it as a video. Aborting `over` ends the video early, and keeps
 * what has been recorded. An error's message is worded for the viewer.
 */
export function filmTimeRange(
  timeRange: TimeRange,
  deps: FilmDeps,
  over: AbortSignal,
): Promise<Blob> {
  return restorePlayheadAfter(deps, () => record(timeRange, deps, over));
}

/** Runs `make`, and then restores the playback speed and loop, which filming changes. */
async function restorePlayheadAfter(
  { store, actions }: FilmDeps,
  make: () => Promise<Blob>,
): Promise<Blob> {
  const { session, time } = store.getState();
  try {
    return await make();
  } finally {
    if (store.getState().session?.name === session?.name) {
      const playhead = actions.openPlayhead();
      playhead?.pause();
      playhead?.setSpeed(time?.speed ?? 1);
      playhead?.setLoop(time?.loop);
    }
  }
}

async function record(timeRange: TimeRange, deps: FilmDeps, over: AbortSignal): Promise<Blob> {
  const { store, actions, onProgress } = deps;
  const { from, to } = filmedTimeRange(timeRange);
  const playhead = actions.openPlayhead();
  if (playhead === undefined) throw new Error("There is nothing to record.");

  // Turn off looping, or playback would jump back before the last frame is drawn.
  playhead.setLoop(undefined);
  playhead.setSpeed(1);
  playhead.seek(from);
  await nextFrame();
  const canvas = document.createElement("canvas");
  const draw = createFrameDrawer(canvas, deps);

  /** The instant of the last picture, once the time range plays. */
  let drawnAt: Instant | undefined;

  // Seeking pauses too, and takes back what has played since the last picture.
  const onPause = (isPaused: boolean): void => {
    if (drawnAt === undefined) return;
    const held = actions.openPlayhead();
    held?.seek(drawnAt);
    if (!isPaused) held?.play();
  };

  const play = async (now: () => number): Promise<void> => {
    const began = now();
    // Don't play an empty range: at the newest instant, `play()` would resume the source itself.
    let isAtEnd = from >= to;
    if (!isAtEnd) {
      drawnAt = from;
      playhead.play();
    }

    const name = store.getState().session?.name;
    while (!over.aborted) {
      await nextFrame();
      const { session } = store.getState();
      const at = session?.playheadTime() ?? Infinity;
      const isElsewhere = session?.name !== name;
      if (!isElsewhere && !isAtEnd && at >= to) {
        isAtEnd = true;
        // Seek back to the end. If that was the newest instant, the view has gone live and would
        // otherwise move on.
        actions.openPlayhead()?.seek(to);
      }

      draw();
      drawnAt = instant(at);
      onProgress(Math.min(1, (at - from) / Math.max(1, to - from)));
      const filmed = now() - began;
      if (isElsewhere || filmed > LONGEST_MS + OVERTIME_MS) break;

      const isOver = isAtEnd || session?.isPaused?.() === true;
      if (isOver) break;
    }
  };

  return recordVideo({ canvas, draw, play, onPause }, over);
}

/** Returns a function that draws the instant in view, with its caption, onto the video's canvas. */
function createFrameDrawer(canvas: HTMLCanvasElement, deps: FilmDeps): () => void {
  const { store, composer, theme, title } = deps;
  const graph = document.createElement("canvas");
  const painter = new ScenePainter(graph);
  const context = canvas.getContext("2d");
  if (context === null) throw new Error("Not enough memory for a video.");

  let graphHeight = 0;
  let drawnAt = -Infinity;
  // The video has its own drawn moment, since the page may show none, as with reduced motion.
  const drawingOf = memoizeWeak((session: Session) => new Drawing(session));

  return () => {
    const now = performance.now();
    const state = { ...store.getState(), slowMotion: undefined, showsBallots: false };
    const drawn = state.session ? drawingOf(state.session).read(state) : { state };
    const composed = composer.compose(state, theme, now - drawnAt, drawn);
    drawnAt = now;
    if (composed === undefined) return;

    const { scene, backdropChanged } = composed;
    const { width, height } = scene.size;
    painter.resize(width, height, Math.max(1, VIDEO_WIDTH / width));
    painter.paint(scene, backdropChanged);
    const layout = captionLayout(filmCaptionOf(state, title, scene, drawn.state));
    if (graphHeight === 0) {
      // Set the canvas size on the first frame only, so that it stays fixed even if nodes join.
      canvas.width = evenPixels(graph.width);
      graphHeight = (canvas.width * height) / width;
      const whole = graphHeight + captionHeight(layout, canvas.width);
      canvas.height = evenPixels(whole);
    }

    context.drawImage(graph, 0, 0, canvas.width, graphHeight);
    paintCaption(canvasPen(context), layout, { width: canvas.width, height: graphHeight }, theme);
  };
}
