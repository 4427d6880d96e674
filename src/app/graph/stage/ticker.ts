/** The only place that calls `requestAnimationFrame`. It sleeps until a frame is requested. */
export interface Ticker {
  /** Requests the next frame; repeated calls give one. */
  request(): void;
  /** Runs the frame now, for what should not wait for the browser's next one. */
  runNow(): void;
  /** Requests a frame after a delay; the next call replaces it. */
  requestIn(ms: number): void;
  readonly isAsleep: boolean;
  close(): void;
}

/** Longer timers overflow: this one wakes early and is set again. */
const LONGEST_MS = 2_000_000_000;

/** `frame` returns true if the next frame is needed at once. */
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
    runNow() {
      if (isClosed) return;
      if (handle !== undefined) window.cancelAnimationFrame(handle);
      forgetTimer();
      run(performance.now());
    },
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

/** About 5,000 messages a second, of which the graph shows only a sample anyway. */
const FLOOD_PER_FRAME = 80;
const FRAMES_PER_PICTURE = 3;

/**
 * While a flood lasts, only every third frame is drawn, which leaves more time for receiving. The
 * function takes the number of records so far, and says whether to skip this frame.
 */
export function createFloodFilter(): (records: number) => boolean {
  let [before, flooded] = [0, 0];
  return (records) => {
    flooded = records - before >= FLOOD_PER_FRAME ? flooded + 1 : 0;
    before = records;
    return flooded > 0 && flooded % FRAMES_PER_PICTURE !== 1;
  };
}
