/** The controls of time for two recordings: they move the clock of both. */
import { type RefObject, useCallback, useMemo } from "react";
import { actionOf } from "../../keys/key-table.ts";
import { COMPARISON_KEYS } from "../../keys/lazy-keys.ts";
import type { RecordingPair } from "../pair/index.ts";
import { type OnOtherKey, useTimeKeys } from "../../time/transport/time-keys.ts";
import { type TimeControls, createTimeControls } from "../../time/transport/time-controls.ts";

export function pairTimeControls(pair: RecordingPair): TimeControls {
  const state = () => pair.state.getState();
  return createTimeControls(
    {
      playheadTime: () => state().at,
      playback: () => state(),
      range: () => state(),
      markers: () => state().markers,
      mark: () => pair.addMarker(),
      playhead: () => pair,
      openPlayhead: () => Promise.resolve(pair),
      liveSimulation: () => undefined,
    },
    // Nothing has to be loaded first, so nothing is queued.
    (run) => void run(),
  );
}

export function usePairTimeControls(
  all: RefObject<HTMLElement | null>,
  pair: RecordingPair,
): TimeControls {
  const time = useMemo(() => pairTimeControls(pair), [pair]);
  const onOther = useCallback<OnOtherKey>(
    (event) => {
      const action = actionOf(COMPARISON_KEYS, event);
      if (action !== undefined) pair.goToDivergence(action === "nextDivergence" ? 1 : -1);
      return action !== undefined;
    },
    [pair],
  );
  const focus = useCallback(
    (target: HTMLElement) => {
      if (all.current?.closest("dialog")?.contains(target) !== true) return undefined;
      if (!pair.state.getState().hasBoth) return undefined;
      // In a graph the arrow keys select nodes.
      return target.matches(".stage-host") ? "picture" : "controls";
    },
    [all, pair],
  );
  useTimeKeys(focus, time, onOther);
  return time;
}
