/** What images and videos of slow motion are drawn from unless they keep the texts: messages go by their kinds. */
import { memoizeWeak } from "#viewer/core/base/index.ts";
import { type Replay, labelRemoverOf } from "#workbench/core/history/tell/election-replay/index.ts";
import type { SlowMotion } from "../store/index.ts";

export const slowMotionWithoutLabels = memoizeWeak((slowMotion: SlowMotion): SlowMotion => ({
  ...slowMotion,
  replay: replayWithoutLabels(slowMotion.replay),
}));

const replayWithoutLabels = memoizeWeak((replay: Replay): Replay => ({
  ...replay,
  steps: replay.steps.map(labelRemoverOf(replay)),
}));
