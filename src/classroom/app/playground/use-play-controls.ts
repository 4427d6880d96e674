/** The playground's playback commands. They don't move past a question that waits for a choice. */
import {
  type TimeControls,
  useTimeControls,
} from "#workbench/app/timeline/transport/time-controls.ts";
import { usePage } from "#workbench/app/ui/page/index.ts";
import { mustChoose } from "./captions/caption-state.ts";

export function usePlayControls(): TimeControls {
  const { store } = usePage();
  const controls = useTimeControls();
  return {
    ...controls,
    toggle() {
      if (!mustChoose(store.getState())) controls.toggle();
    },
    step(by, to) {
      if (!mustChoose(store.getState())) controls.step(by, to);
    },
  };
}
