/** Sends each frame of a schedule when it is due. */
import { type Duration, assert, duration, requireValue, clamp } from "#viewer/core/base/index.ts";
import type { Frame } from "#viewer/core/protocol/index.ts";
import type { ProcessClock } from "../shared/clock.ts";
import type { FrameList } from "./recording-reader.ts";

interface PlaybackHandlers {
  onFrame(frame: Frame): void;
  /** The last frame was played. */
  onEnd(): void;
}

/** The most frames to send in one go before the event loop gets a turn. */
const BURST_LIMIT = 2_000;
/**
 * If playback is later than this, as after the machine slept, it resumes instead of catching up.
 */
const LATE_MS = 2_000;
/** The longest delay of one timer: a day, which is well below Node's limit of 2^31 ms. */
const MAX_DELAY_MS = 86_400_000;

/** Starts playing at once. Returns a function that stops the playback. */
export function startPlayback(
  schedule: FrameSchedule,
  clock: ProcessClock,
  handlers: PlaybackHandlers,
): () => void {
  let began = clock.now();
  let next = 0;
  let cancelTimer = (): void => {};
  let stopped = false;

  const step = (): void => {
    const now = clock.now();
    const due = schedule.dueAt(next);
    if (due !== undefined && now - began - due > LATE_MS) began = now - due;

    for (let sent = 0; sent < BURST_LIMIT && !stopped; sent += 1) {
      const dueAt = schedule.dueAt(next);
      const frame = schedule.frame(next);
      if (dueAt === undefined || frame === undefined) {
        stopped = true;
        handlers.onEnd();
        return;
      }

      if (dueAt > now - began) break;
      next += 1;
      handlers.onFrame(frame);
    }

    if (!stopped) {
      cancelTimer = clock.after(delayUntil(schedule.dueAt(next), clock.now() - began), step);
    }
  };

  step();
  return () => {
    stopped = true;
    cancelTimer();
  };
}

/** The delay until the next frame. It is 0 if there is none, so that playback ends at once. */
function delayUntil(dueAt: number | undefined, elapsed: number): number {
  return dueAt === undefined ? 0 : clamp(dueAt - elapsed, 0, MAX_DELAY_MS);
}

// Computes when each frame is due. All times count from the start, so that a loop never drifts.

interface PlaybackOptions {
  /** 2 plays twice as fast as it was recorded. */
  readonly speed: number;
  readonly loop: boolean;
  /** Where the first pass starts. Later passes play everything. */
  readonly start: Duration;
}

export interface FrameSchedule {
  /** How many frames precede `start`. They make up the initial state, but are not sent. */
  readonly skippedCount: number;
  /** The `n`th frame to play, from 0; undefined after the end. */
  frame(n: number): Frame | undefined;
  /** When the `n`th frame is due, counted from the start of playback. */
  dueAt(n: number): Duration | undefined;
}

/**
 * The pause before a loop repeats, in recorded time. Without it, a single frame would loop at full
 * speed.
 */
const BETWEEN_PASSES_MS = 1_000;

/** `start` must not be after the last frame. */
export function createFrameSchedule(frames: FrameList, playing: PlaybackOptions): FrameSchedule {
  const { speed, loop, start } = playing;
  assert(speed > 0, "the speed is positive");
  const last = requireValue(frames.at(-1), "a recording has a frame");
  assert(start <= last.at, "the recording is longer than what is left out");
  let skipped = 0;
  while ((frames.at(skipped)?.at ?? start) < start) skipped += 1;
  const firstPass = frames.length - skipped;
  const period = last.at + BETWEEN_PASSES_MS;

  /** The pass and the position in the recording of the `n`th frame. */
  const placeOf = (n: number): { readonly pass: number; readonly index: number } =>
    n < firstPass
      ? { pass: 0, index: skipped + n }
      : {
          pass: 1 + Math.floor((n - firstPass) / frames.length),
          index: (n - firstPass) % frames.length,
        };

  const isOver = (n: number): boolean => !loop && n >= firstPass;

  return {
    skippedCount: skipped,
    frame: (n) => (isOver(n) ? undefined : frames.at(placeOf(n).index)),
    dueAt(n) {
      if (isOver(n)) return undefined;
      const { pass, index } = placeOf(n);
      const frame = frames.at(index);
      return frame && duration((pass * period + frame.at - start) / speed);
    },
  };
}
