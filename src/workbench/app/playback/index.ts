export { ClockPlayhead } from "./clock-playhead.ts";
export { hasDifference, openPlayhead } from "./past-playhead.ts";
export { PlayheadState, appStateAt } from "./playhead-state.ts";
