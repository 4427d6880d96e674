/**
 * The zustand store that holds the state of what is being watched, put together from `slices/`.
 * Incoming messages change it at most once per animation frame. Node positions, the camera and
 * packets in flight change with every frame, so they stay in the graph.
 */
import { type StateCreator, type StoreApi, createStore } from "zustand/vanilla";
import { Attachments } from "./attachments.ts";
import { type ObservedActions, type ObservedState, createClusterSlice } from "./slices/cluster.ts";
import { type DemoActions, type DemoState, createDemoSlice } from "./slices/demo.ts";
import { type FeedActions, type FeedState, createFeedSlice } from "./slices/feed.ts";
import { type NoticesActions, type NoticesState, createNoticesSlice } from "./slices/notices.ts";
import { type PanelActions, type PanelState, createPanelSlice } from "./slices/panel.ts";
import {
  type PlaybackActions,
  type PlaybackState,
  createPlaybackSlice,
} from "./slices/playback.ts";
import {
  type PreferenceStorage,
  type PreferencesActions,
  type PreferencesState,
  createPreferencesSlice,
} from "./slices/preferences.ts";
import { type ScreenActions, type ScreenState, createScreenSlice } from "./slices/screen.ts";
import {
  type SelectionActions,
  type SelectionState,
  createSelectionSlice,
} from "./slices/selection.ts";
import { type SourceActions, type SourceState, createSourceSlice } from "./slices/source.ts";

/** The store's whole state, which selectors read. */
export interface AppState
  extends
    SourceState,
    ObservedState,
    PlaybackState,
    SelectionState,
    PanelState,
    FeedState,
    DemoState,
    ScreenState,
    NoticesState,
    PreferencesState {}

/** The store's actions, which are the only ways to change its state. */
export interface StoreActions
  extends
    SourceActions,
    ObservedActions,
    PlaybackActions,
    SelectionActions,
    PanelActions,
    FeedActions,
    DemoActions,
    ScreenActions,
    NoticesActions,
    PreferencesActions {}

/** The function that creates one part of the store, as in zustand's “slices” pattern. */
export type Slice<Part> = StateCreator<AppState & StoreActions, [], [], Part>;

/** The store has no `setState`: call an action, as in `store.getState().select(uuid)`. */
export interface AppStore extends Omit<StoreApi<AppState & StoreActions>, "setState"> {
  /** Helpers that live as long as the app, such as the alarm monitor. */
  readonly attachments: Attachments;
}

/** Joins all slices. Without `storage`, the viewer's preferences are neither loaded nor saved. */
export function combineSlices(storage?: PreferenceStorage): Slice<AppState & StoreActions> {
  return (...api) => ({
    ...createSourceSlice(...api),
    ...createClusterSlice(...api),
    ...createPlaybackSlice(...api),
    ...createSelectionSlice(...api),
    ...createPanelSlice(storage)(...api),
    ...createFeedSlice(...api),
    ...createDemoSlice(...api),
    ...createScreenSlice(...api),
    ...createNoticesSlice(...api),
    ...createPreferencesSlice(storage)(...api),
  });
}

export function createAppStore(storage?: PreferenceStorage): AppStore {
  const { getState, getInitialState, subscribe } = createStore(combineSlices(storage));
  return { getState, getInitialState, subscribe, attachments: new Attachments() };
}
