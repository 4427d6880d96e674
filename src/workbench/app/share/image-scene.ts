/**
 * Composes the graph for an image of its own size. The cluster is arranged as on the page and fills
 * the image, whatever part of it the page shows.
 */
import { type Size, memoizeWeak } from "#viewer/core/base/index.ts";
import { type Layout, createLayout } from "#viewer/core/picture/layout/index.ts";
import {
  type ComposedScene,
  INITIAL_CAMERA,
  createSceneComposer,
  layOut,
  fitCamera,
} from "#viewer/core/picture/scene/index.ts";
import type { ThemeName } from "#viewer/core/picture/theme/index.ts";
import { eventLogWithoutTexts, shareKind } from "#workbench/core/stream/sharing/index.ts";
import { drawnMomentOf } from "../graph/moment.ts";
import type { Drawn } from "../store/drawing.ts";
import { type Session, type AppState } from "../store/index.ts";
import { hasPane } from "./image-pane.ts";
import { PANE_WIDTH } from "./pane-painter.ts";

/** The image's size, which is that of the graph in a window of 1280x720. */
const SIZE: Size = { width: 1_280, height: 500 };
const BESIDE_PANE: Size = { ...SIZE, width: SIZE.width - PANE_WIDTH };
/** The size of an image of a slow-motion step. */
const STEP_SIZE: Size = { width: 920, height: 516 };

const sharedKindsOf = memoizeWeak(
  (kinds: ReadonlySet<string>): ReadonlySet<string> => new Set([...kinds].map(shareKind)),
);

export interface ImageComposer {
  /**
   * Composes the scene for `state`. For a video, pass the time since the last frame as `elapsedMs`,
   * so that nodes glide to their places instead of jumping, and the moment that is `drawn`.
   */
  compose(
    state: AppState,
    theme: ThemeName,
    elapsedMs?: number,
    drawn?: Drawn,
  ): ComposedScene | undefined;
}

/**
 * Creates a composer that copies its node positions from the page's graph. `pageLayout` returns
 * that graph's layout, or undefined before its first frame.
 */
export function createImageComposer(
  pageLayout: () => Layout | undefined,
  { isFilm = false, keepsTexts = false } = {},
): ImageComposer {
  const fallback = createLayout();
  let copied: { page: Layout; version: number; layout: Layout } | undefined;
  let camera = INITIAL_CAMERA;
  let cameraVersion: number | undefined;
  let composer: { session: Session; compose: ReturnType<typeof createSceneComposer> } | undefined;

  return {
    compose(state, theme, elapsedMs = Infinity, drawn = { state }) {
      const { session } = state;
      if (session === undefined) return undefined;

      if (composer?.session !== session) {
        const eventLog = keepsTexts ? session.eventLog : eventLogWithoutTexts(session.eventLog);
        composer = { session, compose: createSceneComposer(eventLog) };
      }

      const page = pageLayout() ?? fallback;
      const alone = state.slowMotion === undefined ? SIZE : STEP_SIZE;
      const size = !isFilm && hasPane(state) ? BESIDE_PANE : alone;
      if (copied?.layout.bounds.width !== size.width) copied = undefined;

      // Copy the page's layout again when it has changed, but not during a video. While the copy
      // doesn't move, only the messages have to be redrawn.
      if (copied?.page !== page || (copied.version !== page.version && elapsedMs === Infinity)) {
        copied = { page, version: page.version, layout: page.copyTo(size) };
        cameraVersion = undefined;
      }

      const { layout } = copied;
      const moment = drawnMomentOf(session, drawn);
      layOut(layout, moment);
      if (layout.count === 0) return undefined;

      layout.tick(elapsedMs);
      if (layout.version !== cameraVersion) {
        camera = fitCamera(layout.x, layout.y, size, layout.radius);
      }

      cameraVersion = layout.version;
      return composer.compose({
        ...moment,
        layout,
        size,
        camera,
        theme,
        hidesRefusals: state.showsBallots,
        selected: undefined,
        hovered: undefined,
        hiddenKinds: keepsTexts ? state.hiddenKinds : sharedKindsOf(state.hiddenKinds),
        reducedMotion: false,
        isPaused: true,
      });
    },
  };
}
