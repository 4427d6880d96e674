/** The state of the messages panel, which outlasts a visit to another panel. */
import type { Instant } from "../../../core/base/index.ts";
import type { Loop } from "../../../core/history/playhead/index.ts";
import type { Timeline } from "../../../core/stream/timeline/index.ts";
import { type FeedChoice, FIRST_CHOICE } from "./feed-choice.ts";

interface FeedStretch extends Loop {
  /** The list is scrolled to this instant: where the incident began. */
  readonly opensAt?: Instant;
}

export interface FeedViewState {
  readonly choice: FeedChoice;
  /** The first record that a paused list leaves out; absent while it follows the stream. */
  readonly pausedAt: number | undefined;
  /** Lists only this time, such as that of an incident. */
  readonly stretch: FeedStretch | undefined;
}

const FIRST_STATE: FeedViewState = {
  choice: FIRST_CHOICE,
  pausedAt: undefined,
  stretch: undefined,
};
const states = new WeakMap<Timeline, FeedViewState>();

/** Each source has its own, which ends with its timeline. */
export function feedViewOf(timeline: Timeline) {
  const read = (): FeedViewState => states.get(timeline) ?? FIRST_STATE;
  return {
    get state() {
      return read();
    },
    change: (part: Partial<FeedViewState>) => void states.set(timeline, { ...read(), ...part }),
    /** Lists all messages of that time, whatever was chosen before. */
    showStretch: (stretch: FeedStretch) => void states.set(timeline, { ...FIRST_STATE, stretch }),
  };
}
