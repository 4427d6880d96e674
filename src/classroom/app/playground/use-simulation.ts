/** The open simulation with its controls, and its servers. */
import {
  type SimulatedNode,
  type SimulationControls,
  type SimulationState,
  type SimulationView,
  controlsOf,
  simulationOf,
} from "../simulation-view.ts";
import { useAppStore } from "#workbench/app/ui/page/index.ts";

export interface OpenSimulation {
  readonly simulation: SimulationView;
  readonly controls: SimulationControls;
}

/** Undefined while another source is open, or until the first state has arrived. */
export function useSimulation(): OpenSimulation | undefined {
  const simulation = useAppStore(simulationOf);
  const controls = useAppStore((state) => controlsOf(state.session));
  return simulation === undefined || controls === undefined ? undefined : { simulation, controls };
}

export function simulatedName({ nodes }: SimulationState, uuid: string): string {
  return nodes.find((node) => node.uuid === uuid)?.name ?? uuid;
}

export function existingNodes({ nodes }: Pick<SimulationState, "nodes">): readonly SimulatedNode[] {
  return nodes.filter(({ status }) => status !== "removed");
}
