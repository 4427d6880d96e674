export { type SequenceFormat, sequenceSaver } from "./sequence-saver.ts";
export { ViewSwitch } from "./ViewSwitch.tsx";
export { endSearchWithSource, setViewMode, useSequenceSettings } from "./sequence-settings.ts";
