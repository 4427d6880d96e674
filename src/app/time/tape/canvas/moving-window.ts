/** Chooses the tape's time window: where the viewer put it, or following the live time. */
import { clamp } from "../../../../core/base/index.ts";
import {
  type TapeBounds,
  type TapeWindow,
  type TimeRange,
  fullTapeWindow,
  liveTapeWindow,
  tapeWindowAround,
  tapeWindowShowing,
} from "../../../../core/picture/tape/index.ts";
import type { TapeState } from "./tape-state.ts";

/** Until the viewer moves the window, it shows all of a young source, and then the last minute. */
const [LEAST_SPAN_MS, LIVE_SPAN_MS] = [5_000, 60_000];
/** A window that shows everything has this much spare space, before it is fitted again. */
const ROOM = 0.1;

export interface TapeSituation {
  readonly bounds: TapeBounds;
  readonly liveTime: number;
  readonly playheadTime: number | undefined;
  readonly columns: number;
  /** Time goes on at the end; false for a recording. */
  readonly hasNow: boolean;
}

export class MovingWindow {
  readonly #state: () => TapeState;
  #lastPlayheadTime: number | undefined;

  constructor(state: () => TapeState) {
    this.#state = state;
  }

  /** The current window; repeated calls give the same. */
  at(situation: TapeSituation): TapeWindow {
    const state = this.#state();
    const { bounds, playheadTime, hasNow } = situation;
    const last = this.#lastPlayheadTime;
    this.#lastPlayheadTime = playheadTime;
    // When the viewer returns to live, the window follows again.
    if (playheadTime === undefined && last !== undefined) state.follows = true;
    let window = state.window ?? followed(state, situation);
    // All of a recording, also while it is still being read.
    if (!hasNow && !state.isPut) window = fullTapeWindow(bounds);
    else if (state.follows) {
      window = state.showsAll ? grown(window, situation) : followed(state, situation);
      state.follows = playheadTime === undefined;
    }
    // During playback the playhead stays visible.
    if (playheadTime !== undefined && playheadTime !== last)
      window = tapeWindowShowing(window, playheadTime, bounds);
    state.window = window;
    return window;
  }

  /** Called when the viewer moves the window. */
  set(window: TapeWindow, liveTime: number, showsAll = false): void {
    const state = this.#state();
    state.window = window;
    state.isPut = true;
    state.showsAll = showsAll;
    const isInView = liveTime >= window.begin && liveTime <= window.begin + window.span;
    state.follows = isInView && this.#lastPlayheadTime === undefined;
  }

  /** Moves the window if a part of the range is out of view; makes it longer if it must. */
  showRange({ begin, end }: TimeRange, situation: TapeSituation): void {
    const state = this.#state();
    const { begin: from, span } = this.at(situation);
    if (begin >= from && end <= from + span) return;
    const { bounds } = situation;
    const middle = (begin + end) / 2;
    state.window =
      end - begin > span * 0.8
        ? tapeWindowAround(begin, end, bounds)
        : tapeWindowAround(middle - span * 0.46, middle + span * 0.46, bounds);
  }
}

function followed({ isPut, window }: TapeState, situation: TapeSituation): TapeWindow {
  const { bounds, liveTime, columns } = situation;
  const age = clamp(liveTime - bounds.from, LEAST_SPAN_MS, LIVE_SPAN_MS);
  return liveTapeWindow(isPut && window !== undefined ? window.span : age, liveTime, columns);
}

function grown(window: TapeWindow, { bounds, liveTime }: TapeSituation): TapeWindow {
  const whole = fullTapeWindow({ from: bounds.from, to: liveTime });
  const isFull = whole.begin + whole.span > window.begin + window.span;
  const isForgotten = bounds.from - window.begin > window.span * ROOM;
  if (!isFull && !isForgotten) return window;
  return fullTapeWindow({ from: bounds.from, to: liveTime + whole.span * ROOM });
}
