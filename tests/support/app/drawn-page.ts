/** For tests: a page with its graph, whose frames the test draws. */
import { stageSession } from "./staged-page.ts";
import { createViewport } from "#viewer/app/graph/viewport.ts";
import { lineWithCause } from "#workbench/app/incidents/alarms/use-explained-line.ts";
import { chooseLine } from "#workbench/app/incidents/alarms/use-drawn-line.ts";
import { drawnState } from "#workbench/app/store/drawing.ts";
import type { AppState, AppStore } from "#workbench/app/store/index.ts";
import { SentenceTeller } from "#workbench/app/summary/sentence-teller.ts";
import { wordsOf } from "#workbench/app/summary/wordings.ts";
import { connectionOf } from "#workbench/app/ui/status/index.ts";
import { createLayout } from "#viewer/core/picture/layout/index.ts";

const SURROUNDINGS = {
  size: { width: 900, height: 560 },
  theme: "light",
  reducedMotion: false,
  hovered: undefined,
} as const;

/**
 * The header's words, as `useDrawnLine` chooses them. `alone` are those without a summary.
 * Only an alarm `isAhead` of the picture.
 */
function readHeader(truth: AppState) {
  const connection = connectionOf(truth, truth.session!.playheadTime());
  const read = (state: AppState) => lineWithCause(state, state.session!.playheadTime(), connection);
  const drawn = drawnState(truth);
  const trueLine = read(truth);
  const line = chooseLine(trueLine, drawn === truth ? undefined : read(drawn));

  const isAhead = drawn !== truth && line === trueLine && line.isAlarm;
  return {
    words: [line.headline, ...line.factsAboveSummary].join(" · "),
    alone: line.sentence,
    isAhead,
  };
}

/** Stages the session that is in the store now. */
export function drawnPage(store: AppStore, hasClicker = false) {
  const view = { layout: createLayout(), viewport: createViewport(() => true) };
  const staged = stageSession(store.getState().session!, view, hasClicker);
  const teller = new SentenceTeller();

  return {
    staged,
    frame: (more: Partial<Parameters<typeof staged.compose>[1]> = {}) =>
      staged.compose(store.getState(), { ...SURROUNDINGS, ...more }, Infinity),
    header: () => readHeader(store.getState()),
    sentence: (): string => {
      const state = drawnState(store.getState());
      const now = state.session!.playheadTime();
      const connection = connectionOf(state, now);
      return wordsOf(teller.tell(state, now, lineWithCause(state, now, connection), connection));
    },
  };
}
