export { messageFields, messageTitle, rpcName, rpcOf } from "./engine/message-words.ts";
export { narrate } from "./engine/narrate.ts";
export { simulationState, uuidOf } from "./engine/simulation-state.ts";
export {
  type SimulationHost,
  type SimulationStart,
  openSimulation,
  restartSimulation,
  showSimulation,
} from "./open-simulation.ts";
export { instantOf, timeOf } from "./simulation-time.ts";
