/** Lines that are still being written, as an exporter's messages, and when to read them. */
import type { Past } from "../../src/core/stream/relay/index.ts";
import type { Clock } from "../shared/clock.ts";

export interface LiveLines {
  /** How many have come. */
  readonly lineCount: number;
  /** What has happened since the last call, with its times; undefined if nothing has. */
  news(): Past | undefined;
  /** The cluster as the newest lines leave it, as a `state` message. */
  state(): string;
  /** All that came so far, and what the time is now. */
  past(): Past;
  /** The frame that follows the past, if that says nothing, or a viewer may skip it. */
  greeting(): string | undefined;
}

const PAUSE_MS = { least: 20, most: 100 };
/** More lines than this at once are a backlog, and were not written just now. */
export const BACKLOG_LINES = 200;

/**
 * Calls `update` again and again. While a backlog comes in, that takes at most half of the time.
 * Returns a function that ends it.
 */
export function paceUpdates(
  lines: Pick<LiveLines, "lineCount">,
  clock: Clock,
  update: () => void,
): () => void {
  let cancel: () => void;
  let [seen, restUntil] = [0, -Infinity];
  const look = (): void => {
    const began = clock.now();
    if (began >= restUntil || lines.lineCount - seen <= BACKLOG_LINES) {
      update();
      restUntil = 2 * clock.now() - began;
    }
    seen = lines.lineCount;
    const pause = Math.min(PAUSE_MS.most, restUntil - clock.now());
    cancel = clock.after(Math.max(PAUSE_MS.least, pause), look);
  };
  look();
  return () => cancel();
}
