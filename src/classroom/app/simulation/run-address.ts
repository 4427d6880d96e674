/** Keeps the current run in the page's address, with a delay when it changes often. */
import type { Close, BrowserEnvironment } from "../../../app/sources/index.ts";

/** The shortest time between changes of the address. Browsers allow about a hundred in 30 s. */
const EVERY_MS = 400;
/**
 * The time between changes while the run merely plays on. Each change is costly for the browser.
 */
const WHILE_PLAYING_MS = 10_000;

export function runAddress(
  environment: Pick<BrowserEnvironment, "now" | "timer">,
  writeRun: (text: string) => void,
) {
  let latest: string | undefined;
  let written: string | undefined;
  let writtenAt = -Infinity;
  let dropTimer: Close | undefined;

  const show = (): void => {
    dropTimer = undefined;
    if (latest === undefined || latest === written) return;
    written = latest;
    writtenAt = environment.now();
    writeRun(latest);
  };

  return {
    /** Schedules `text` for the address. It is undefined if the run is too long for a link. */
    update(text: string | undefined, isPlaying = false): void {
      // Every action makes the text longer, so the same length means that only time has passed.
      const isOnlyLater = isPlaying && text?.length === latest?.length;
      if (isOnlyLater && environment.now() < writtenAt + WHILE_PLAYING_MS) return;

      latest = text;
      const left = writtenAt + EVERY_MS - environment.now();
      if (left <= 0) {
        show();
      } else {
        dropTimer ??= environment.timer(left, show);
      }
    },
    close(): void {
      dropTimer?.();
      latest = undefined;
    },
  };
}
