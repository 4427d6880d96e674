export { ClockPlayhead } from "./clock-playhead.ts";
export { hasDifference, openPlayhead } from "./past-playhead.ts";
export { PlayheadState, viewAt } from "./playhead-state.ts";
