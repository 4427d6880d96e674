/** The app's store with `setState`, so that a test can put it into any state. */
import { createStore } from "zustand/vanilla";
import { type AppState, combineSlices } from "#workbench/app/store/app-store.ts";
import { Attachments } from "#workbench/app/store/index.ts";

export function createFakeStore(first: Partial<AppState> = {}) {
  const store = createStore(combineSlices());
  store.setState(first);
  return { ...store, attachments: new Attachments() };
}

export const INITIAL_STATE: AppState = createFakeStore().getState();
