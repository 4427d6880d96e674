/** Selects from the store only when a key changes, for selectors that copy or take long. */
import { useMemo } from "react";
import type { AppState } from "../../store/index.ts";
import { useAppStore } from "./page-context.ts";

type Selector<T> = (state: AppState) => T;

/** Returns the result of `select`. It runs again when the key changes, or either function does. */
export function useKeyedValue<T>(keyOf: Selector<unknown>, select: Selector<T>): T {
  return useAppStore(useMemo(() => cacheByKey(keyOf, select), [keyOf, select]));
}

/**
 * Returns what `select` copies from the event log, which changes in place. It runs again when the
 * log has grown, at most five times a second.
 */
export function useEventLogValue<T>(select: Selector<T>): T {
  return useKeyedValue(versionOf, select);
}

const versionOf = (state: AppState): number => state.version;

function cacheByKey<T>(keyOf: Selector<unknown>, select: Selector<T>): Selector<T> {
  let last: { readonly key: unknown; readonly value: T } | undefined;

  return (state) => {
    const key = keyOf(state);
    if (last === undefined || last.key !== key) last = { key, value: select(state) };
    return last.value;
  };
}
