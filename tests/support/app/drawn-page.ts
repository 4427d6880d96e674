/** For tests: a page with its graph, whose frames the test draws. */
import { stageSession } from "./staged-page.ts";
import { createViewport } from "../../../src/app/graph/stage/viewport.ts";
import { lineWithCause } from "../../../src/app/incidents/alarms/use-explained-line.ts";
import { drawnState } from "../../../src/app/store/drawing.ts";
import type { AppStore } from "../../../src/app/store/index.ts";
import { SentenceTeller } from "../../../src/app/summary/sentence-teller.ts";
import { wordsOf } from "../../../src/app/summary/wordings.ts";
import { connectionOf } from "../../../src/app/ui/status/index.ts";
import { createLayout } from "../../../src/core/picture/layout/index.ts";

const SURROUNDINGS = {
  size: { width: 900, height: 560 },
  theme: "light",
  reducedMotion: false,
  hovered: undefined,
} as const;

/** Stages the session that is in the store now. */
export function drawnPage(store: AppStore) {
  const view = { layout: createLayout(), viewport: createViewport(() => true) };
  const staged = stageSession(store.getState().session!, view);
  const teller = new SentenceTeller();

  return {
    staged,
    frame: (more: Partial<Parameters<typeof staged.compose>[1]> = {}) =>
      staged.compose(store.getState(), { ...SURROUNDINGS, ...more }, Infinity),
    sentence: (): string => {
      const state = drawnState(store.getState());
      const now = state.session!.playheadTime();
      const connection = connectionOf(state, now);
      return wordsOf(teller.tell(state, now, lineWithCause(state, now, connection), connection));
    },
  };
}
