/** What images and videos are drawn from unless they keep the texts: messages go by their kinds. */
import { memoizeWeak } from "../../core/base/index.ts";
import { type Replay, labelRemoverOf } from "../../core/history/tell/election-replay/index.ts";
import type { EventLog } from "../../core/stream/event-log/index.ts";
import type { SlowMotion } from "../store/index.ts";

/** Returns a view of the log in which no event has a label. */
export function eventLogWithoutLabels(eventLog: EventLog): EventLog {
  return new Proxy(eventLog, {
    get(log, name) {
      if (name === "labelAt") return () => undefined;
      // The log's methods use its private fields, so they must be called on the log itself.
      const value: unknown = Reflect.get(log, name);
      return typeof value === "function" ? (value.bind(log) as unknown) : value;
    },
  });
}

export const slowMotionWithoutLabels = memoizeWeak((slowMotion: SlowMotion): SlowMotion => ({
  ...slowMotion,
  replay: replayWithoutLabels(slowMotion.replay),
}));

const replayWithoutLabels = memoizeWeak((replay: Replay): Replay => ({
  ...replay,
  steps: replay.steps.map(labelRemoverOf(replay)),
}));
