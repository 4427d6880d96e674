/** For tests: a page with its graph, whose frames the test draws. */
import { stageSession } from "./staged-page.ts";
import { createViewport } from "../../../src/viewer/app/graph/viewport.ts";
import { lineWithCause } from "../../../src/workbench/app/incidents/alarms/use-explained-line.ts";
import { drawnState } from "../../../src/workbench/app/store/drawing.ts";
import type { AppStore } from "../../../src/workbench/app/store/index.ts";
import { SentenceTeller } from "../../../src/workbench/app/summary/sentence-teller.ts";
import { wordsOf } from "../../../src/workbench/app/summary/wordings.ts";
import { connectionOf } from "../../../src/workbench/app/ui/status/index.ts";
import { createLayout } from "../../../src/viewer/core/picture/layout/index.ts";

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
