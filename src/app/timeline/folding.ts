/** Whether the dock shows the whole timeline, or only who led. */
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { readStored, writeStored } from "../browser/index.ts";
import { useAppStore } from "../ui/page/index.ts";

const choice = createStore(() => readStored("timeline"));

/** Only a live source begins folded. The viewer's own choice wins. */
export function useIsFolded(): boolean {
  const chosen = useStore(choice);
  const isLive = useAppStore(({ session }) => session?.name.type === "live");
  return chosen === "folded" || (chosen !== "unfolded" && isLive);
}

export function setFolded(isFolded: boolean): void {
  const chosen = isFolded ? "folded" : "unfolded";
  choice.setState(chosen);
  writeStored("timeline", chosen);
}
