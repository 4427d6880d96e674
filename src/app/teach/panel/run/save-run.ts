/** Saves the run as a file; goes on while the panel shows something else. */
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { download } from "../../../capture/recorder/index.ts";
import type { RunRecording } from "../../../store/index.ts";
import type { SimulationControls } from "../../simulation-view.ts";

export type SaveStatus =
  /** `part`: 0 to 1. */
  | { readonly type: "writing"; readonly part: number; readonly stop: () => void }
  | { readonly type: "saved"; readonly size: number; readonly run: Omit<RunRecording, "file"> }
  | { readonly type: "failed"; readonly sentence: string };

interface SimulationSave {
  /** Identifies the simulation. */
  readonly controls: SimulationControls | undefined;
  readonly status: SaveStatus | undefined;
}

const saves = createStore<SimulationSave>()(() => ({ controls: undefined, status: undefined }));

export function useSaveStatus(controls: SimulationControls): SaveStatus | undefined {
  return useStore(saves, (state) => (state.controls === controls ? state.status : undefined));
}

export function saveRun(controls: SimulationControls): void {
  const { status: before } = saves.getState();
  if (before?.type === "writing") before.stop();
  const close = controls.record((event) => {
    if (event.type === "done") {
      const { file, ...run } = event.outcome;
      download("raftglass-run.ndjson", file);
      update({ type: "saved", size: file.size, run });
    } else if (event.type === "failed") update(event);
    else update({ type: "writing", part: event.progress, stop });
  });
  const update = (status: SaveStatus | undefined): void => saves.setState({ controls, status });
  const stop = (): void => {
    close();
    update(undefined);
  };
  update({ type: "writing", part: 0, stop });
}
