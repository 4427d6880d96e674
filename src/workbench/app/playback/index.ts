export { ClockPlayhead } from "./clock-playhead.ts";
export { hasDifference, openPlayhead } from "./past-playhead.ts";
export { PlayheadState } from "./playhead-state.ts";
export { appStateAt } from "./app-state-at.ts";
