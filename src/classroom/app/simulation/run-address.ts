/** Keeps the current run in the page's address, with a delay when it changes often. */
import type { BrowserEnvironment, Close } from "#viewer/app/socket/index.ts";

/**
 * Browsers allow about a hundred changes of the address in 30 s. So the first `BURST` changes are
 * made at once, and a longer series gets one every `EVERY_MS`.
 */
const EVERY_MS = 400;
const BURST = 10;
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
  /** When the changes so far would end if each took `EVERY_MS`. */
  let busyUntil = -Infinity;
  let dropTimer: Close | undefined;

  const show = (): void => {
    dropTimer = undefined;
    if (latest === undefined || latest === written) return;
    written = latest;
    writtenAt = environment.now();
    busyUntil = Math.max(busyUntil, writtenAt) + EVERY_MS;
    writeRun(latest);
  };

  return {
    /** Schedules `text` for the address. It is undefined if the run is too long for a link. */
    update(text: string | undefined, isPlaying = false): void {
      // Every action makes the text longer, so the same length means that only time has passed.
      const isOnlyLater = isPlaying && text?.length === latest?.length;
      latest = text;
      if (isOnlyLater && environment.now() < writtenAt + WHILE_PLAYING_MS) return;

      const left = busyUntil - (BURST - 1) * EVERY_MS - environment.now();
      if (left <= 0) {
        dropTimer?.();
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
