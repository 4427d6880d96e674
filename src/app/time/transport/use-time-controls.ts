/** The controls of time for the source that the page shows. */
import { useMemo } from "react";
import type { Actions, ViewStore } from "../../store/index.ts";
import { usePage } from "../../parts/page/index.ts";
import { type Enqueue, createCommandQueue } from "./command-queue.ts";
import { type TimeControls, type TimeSource, createTimeControls } from "./time-controls.ts";

const MARKER_LIMIT = 100;

export function useTimeControls(): { readonly controls: TimeControls; readonly enqueue: Enqueue } {
  const { view, actions } = usePage();
  return useMemo(() => {
    const enqueue = createCommandQueue(view);
    return { controls: createTimeControls(pageTimeSource(view, actions), enqueue), enqueue };
  }, [view, actions]);
}

export function pageTimeSource(
  view: ViewStore,
  actions: Pick<Actions, "openPlayhead">,
): TimeSource {
  return {
    playheadTime: () => view.getState().session?.playheadTime() ?? 0,
    playback: () => view.getState().time,
    range: () => rangeOf(view),
    markers: () => view.getState().markers,
    mark: () => mark(view),
    playhead: () => view.getState().session?.playhead,
    openPlayhead: () => actions.openPlayhead(),
    liveSimulation() {
      const { session, simulation, time } = view.getState();
      if (session?.controls === undefined || simulation === undefined || time !== undefined) {
        return undefined;
      }
      const { playing, speed } = simulation;
      return { playing, speed, controls: session.controls };
    },
  };
}

function mark(view: ViewStore): void {
  const { session, markers } = view.getState();
  if (session === undefined || markers.length >= MARKER_LIMIT) return;
  const marker = { at: session.playheadTime(), name: `${markers.length + 1}` };
  if (markers.some(({ at }) => at === marker.at)) return;
  view.setState({ markers: [...markers, marker].toSorted((a, b) => a.at - b.at) });
}

function rangeOf(view: ViewStore) {
  const { session, time } = view.getState();
  return { from: time?.from ?? session?.fullTimeline.from ?? 0, to: session?.liveTime() ?? 0 };
}
