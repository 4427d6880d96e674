/** The state of the messages panel, which outlasts a visit to another panel. */
import type { Instant } from "../../../core/base/index.ts";
import type { Loop } from "../../../core/history/playhead/index.ts";
import type { EventLog } from "../../../core/stream/event-log/index.ts";
import { type FeedChoice, FIRST_CHOICE } from "./feed-choice.ts";

interface FeedTimeRange extends Loop {
  /** The list is scrolled to this instant: where the incident began. */
  readonly opensAt?: Instant;
}

export interface FeedViewState {
  readonly choice: FeedChoice;
  /** The first record that a paused list leaves out; absent while it follows the stream. */
  readonly pausedAt: number | undefined;
  /** Lists only this time, such as that of an incident. */
  readonly timeRange: FeedTimeRange | undefined;
}

const FIRST_STATE: FeedViewState = {
  choice: FIRST_CHOICE,
  pausedAt: undefined,
  timeRange: undefined,
};
const states = new WeakMap<EventLog, FeedViewState>();

/** Each source has its own, which ends with its event log. */
export function feedViewOf(eventLog: EventLog) {
  const read = (): FeedViewState => states.get(eventLog) ?? FIRST_STATE;
  return {
    get state() {
      return read();
    },
    change: (part: Partial<FeedViewState>) => void states.set(eventLog, { ...read(), ...part }),
    /** Lists all messages of that time, whatever was chosen before. */
    showTimeRange: (timeRange: FeedTimeRange) =>
      void states.set(eventLog, { ...FIRST_STATE, timeRange }),
  };
}
