/**
 * Decides when the graph is drawn: a ticker runs frames on request, and a flood filter skips some
 * of them under heavy traffic.
 */

/** A `requestAnimationFrame` loop that sleeps until a frame is requested. */
export interface Ticker {
  /** Requests a frame. Several calls before it runs result in a single frame. */
  request(): void;
  /** Requests a frame after a delay; the next call replaces it. */
  requestIn(ms: number): void;
  readonly isAsleep: boolean;
  close(): void;
}

/** `setTimeout` overflows at 2^31 ms, so longer delays are capped. */
const LONGEST_MS = 2_000_000_000;

/** Creates a loop around `frame`, which returns true if the next frame is needed at once. */
export function createTicker(frame: (now: number) => boolean): Ticker {
  let handle: number | undefined;
  let timer: number | undefined;
  let isClosed = false;

  const run = (now: number): void => {
    handle = undefined;
    if (frame(now)) request();
  };

  const forgetTimer = (): void => {
    if (timer !== undefined) window.clearTimeout(timer);
    timer = undefined;
  };

  function request(): void {
    if (isClosed || handle !== undefined) return;
    forgetTimer();
    handle = window.requestAnimationFrame(run);
  }

  return {
    request,
    requestIn(ms) {
      if (isClosed || handle !== undefined || !Number.isFinite(ms)) return;
      forgetTimer();
      timer = window.setTimeout(request, Math.max(0, Math.min(ms, LONGEST_MS)));
    },
    get isAsleep() {
      return handle === undefined;
    },
    close() {
      isClosed = true;
      if (handle !== undefined) window.cancelAnimationFrame(handle);
      forgetTimer();
    },
  };
}

/**
 * This many new events in one frame count as a flood. That is about 5,000 messages a second, of
 * which the graph shows only a sample anyway.
 */
const FLOOD_PER_FRAME = 80;
const FRAMES_PER_PICTURE = 3;

/**
 * Draws only every third frame under heavy traffic, to leave more time for receiving. The returned
 * function takes the total number of records and returns true to skip the frame.
 */
export function createFloodFilter(): (records: number) => boolean {
  let before = 0;
  let flooded = 0;
  return (records) => {
    flooded = records - before >= FLOOD_PER_FRAME ? flooded + 1 : 0;
    before = records;
    return flooded > 0 && flooded % FRAMES_PER_PICTURE !== 1;
  };
}
