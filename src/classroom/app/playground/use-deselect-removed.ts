/** Clears the selection once its server is not in the cluster, since no button could act on it. */
import { useEffect } from "react";
import { useActions, useAppStore } from "#workbench/app/ui/page/index.ts";
import { simulationOf } from "../simulation-view.ts";
import { existingNodes } from "./use-simulation.ts";

export function useDeselectRemoved(): void {
  const actions = useActions();
  const isGone = useAppStore((appState) => {
    const state = simulationOf(appState)?.state;
    if (state === undefined || appState.selected === undefined) return false;
    return !existingNodes(state).some(({ uuid }) => uuid === appState.selected);
  });
  useEffect(() => {
    if (isGone) actions.select(undefined);
  }, [isGone, actions]);
}
