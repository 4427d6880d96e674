export { openPlayhead } from "./past-playhead.ts";
export { PlayheadState } from "./playhead-state.ts";
export { viewAt } from "./view-at.ts";
