/** Computes a value from the drawn moment, so that it changes together with the graph. */
import { useCallback } from "react";
import type { Instant } from "#viewer/core/base/index.ts";
import { drawnState } from "../../store/drawing.ts";
import type { AppState } from "../../store/index.ts";
import { useSampled } from "./use-sampled.ts";

/** The last result of `occasionOf`. */
let last: readonly unknown[] = [];

/** A value that is new whenever the graph's moment, split or cluster is. */
function occasionOf({ drawn, time, tableCluster, drawnPartition }: AppState): unknown {
  const moment = drawn ?? time ?? tableCluster;
  if (last[0] !== moment || last[1] !== drawnPartition) last = [moment, drawnPartition];
  return last;
}

/**
 * Returns `read` of the drawn moment's state and instant, each second and when the graph changes.
 * Reading the history for every message would cost too much.
 */
export function useDrawn<T>(
  read: (state: AppState, now: Instant, isHeld: boolean) => T,
  isSame: (a: T, b: T) => boolean = Object.is,
): T {
  const readDrawn = useCallback(
    (truth: AppState, trueNow: Instant) => {
      const state = drawnState(truth);
      const isHeld = state !== truth;
      return read(state, (isHeld ? state.drawn?.at : undefined) ?? trueNow, isHeld);
    },
    [read],
  );

  return useSampled(readDrawn, isSame, undefined, occasionOf);
}
