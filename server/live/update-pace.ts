/** Decides when new lines are looked at: soon, yet so that a backlog has time to come in. */
import type { Clock } from "../shared/clock.ts";
import type { LiveLines } from "./live-lines.ts";

const PAUSE_MS = { least: 20, most: 100 };
/** More lines at once were not written just now. */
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
