export type { OpenPort } from "./protocol/engine-protocol.ts";
export { simulationState } from "./engine/simulation-state.ts";
export { type SimulationStart, openSimulation } from "./page/open-simulation.ts";
