/** Whether plots are shown below the timeline; remembered between visits. */
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { readStored, writeStored } from "../browser/index.ts";

const plots = createStore<{ readonly isVisible: boolean }>()(() => ({
  isVisible: readStored("plots") === "shown",
}));

export function usePlots(): boolean {
  return useStore(plots, ({ isVisible }) => isVisible);
}

export function togglePlots(): void {
  const isVisible = !plots.getState().isVisible;
  plots.setState({ isVisible });
  writeStored("plots", isVisible ? "shown" : "hidden");
}
