export { messageFields, messageTitle } from "./engine/message-words.ts";
export { runAddress } from "./run-address.ts";
export { simulationState, uuidOf } from "./engine/simulation-state.ts";
export { type SimulationHost, restartSimulation, showSimulation } from "./open-simulation.ts";
export { instantOf, simulatedTimeOf } from "./simulation-time.ts";
