/**
 * The zustand store that holds the state of what is being watched, put together from `slices/`.
 * Incoming messages change it at most once per animation frame. Node positions, the camera and
 * packets in flight change with every frame, so they stay in the graph.
 */
import { type StateCreator, type StoreApi, createStore } from "zustand/vanilla";
import type { GraphModel } from "#viewer/app/graph/index.ts";
import type { AppActions } from "./actions.ts";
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
    ScreenState<PaneApp>,
    NoticesState,
    PreferencesState {}

/** The store's actions, which are the only ways to change its state. */
interface StoreActions
  extends
    SourceActions,
    ObservedActions,
    PlaybackActions,
    SelectionActions,
    PanelActions,
    FeedActions,
    DemoActions,
    ScreenActions<PaneApp>,
    NoticesActions,
    PreferencesActions {}

/** All that components can do. */
export interface Actions extends StoreActions, AppActions {}

/** The store has no `setState`: call an action, as in `store.getState().select(uuid)`. */
export interface AppStore extends Omit<StoreApi<AppState & StoreActions>, "setState"> {
  /** Helpers that live as long as the app, such as the alarm monitor. */
  readonly attachments: Attachments;
}

/** Each of two recordings side by side runs in an app of its own. */
export interface PaneApp {
  readonly store: AppStore;
  readonly actions: Actions;
  readonly graph: GraphModel;
}

/** Joins all slices. Without `storage`, the viewer's preferences are neither loaded nor saved. */
export function combineSlices(storage?: PreferenceStorage): StateCreator<AppState & StoreActions> {
  return (set, get) => ({
    ...createSourceSlice(set, get),
    ...createClusterSlice(set, get),
    ...createPlaybackSlice(set, get),
    ...createSelectionSlice(set, get),
    ...createPanelSlice(storage)(set, get),
    ...createFeedSlice(set, get),
    ...createDemoSlice(set, get),
    ...createScreenSlice<PaneApp>()(set, get),
    ...createNoticesSlice(set, get),
    ...createPreferencesSlice(storage)(set, get),
  });
}

export function createAppStore(storage?: PreferenceStorage): AppStore {
  const { getState, getInitialState, subscribe } = createStore(combineSlices(storage));
  return { getState, getInitialState, subscribe, attachments: new Attachments() };
}
