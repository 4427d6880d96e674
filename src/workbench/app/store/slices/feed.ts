/** Which messages the Messages tab lists. The choice outlasts a visit to another tab. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Loop } from "#workbench/core/history/playhead/index.ts";
import type { Slice } from "./slice.ts";

/** Stands for whichever node is selected in the picture. */
export const SELECTED_NODE = Symbol("the selected node");

export interface FeedChoice {
  readonly show: "all" | "notes" | { readonly kind: string };
  readonly node: string | typeof SELECTED_NODE | undefined;
}

interface FeedTimeRange extends Loop {
  /** The instant to which the list is scrolled at first: the beginning of the incident. */
  readonly opensAt?: Instant;
}

/** The message whose JSON is being read. It is a copy, so it stays while the stream goes on. */
export interface OpenedMessage {
  /** Absent if it is no longer kept. */
  readonly json?: string;
  /** Sentences on where it comes from. */
  readonly remarks: readonly string[];
  /** When it was received, if it is a write request that has a replay. */
  readonly request?: Instant | undefined;
}

export interface FeedState {
  readonly openedMessage: OpenedMessage | undefined;
  readonly feed: {
    readonly choice: FeedChoice;
    /** The first record that a paused list leaves out; undefined while it follows the stream. */
    readonly pausedAt: number | undefined;
    readonly timeRange: FeedTimeRange | undefined;
  };
}

export interface FeedActions {
  filterFeed: (choice: FeedChoice) => void;
  pauseFeed: (nextRecord: number) => void;
  resumeFeed: () => void;
  /** Lists all messages of that time range, whatever was chosen before. */
  listTimeRange: (timeRange: FeedTimeRange) => void;
  listAllTimes: () => void;
  /** Shows a message's JSON; `undefined` closes it. */
  openMessage: (message: OpenedMessage | undefined) => void;
}

export const FEED_RESET: FeedState = {
  openedMessage: undefined,
  feed: { choice: { show: "all", node: undefined }, pausedAt: undefined, timeRange: undefined },
};

export const createFeedSlice: Slice<FeedState & FeedActions> = (set) => ({
  ...FEED_RESET,
  openMessage: (openedMessage) => set({ openedMessage }),
  filterFeed: (choice) => set(({ feed }) => ({ feed: { ...feed, choice } })),
  pauseFeed: (pausedAt) => set(({ feed }) => ({ feed: { ...feed, pausedAt } })),
  resumeFeed: () => set(({ feed }) => ({ feed: { ...feed, pausedAt: undefined } })),
  listTimeRange: (timeRange) => set({ feed: { ...FEED_RESET.feed, timeRange } }),
  listAllTimes: () => set(({ feed }) => ({ feed: { ...feed, timeRange: undefined } })),
});
