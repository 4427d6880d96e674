/** Gives every component the store, the actions and the clock. */
import { createContext, useContext } from "react";
import { useStore } from "zustand";
import { requireValue } from "#viewer/core/base/index.ts";
import type { Actions, AppState, AppStore } from "../../store/index.ts";

export interface PageContextValue {
  readonly store: AppStore;
  readonly actions: Actions;
  /** The wall clock, in milliseconds, for dates in files. */
  readonly now: () => number;
}

const PageContext = createContext<PageContextValue | undefined>(undefined);
export const PageProvider = PageContext.Provider;

export function usePage(): PageContextValue {
  return requireValue(useContext(PageContext), "the component is inside a PageProvider");
}

export function useActions(): Actions {
  return usePage().actions;
}

/**
 * Subscribes to a part of the store. `selector` must return the same object for the same state, or
 * React would render without end.
 */
export function useAppStore<T>(selector: (state: AppState) => T): T {
  return useStore(usePage().store, selector);
}
