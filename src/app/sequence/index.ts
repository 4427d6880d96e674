export { type SequenceFormat, sequenceSaver } from "./sequence-saver.ts";
export { ViewSwitch } from "./ViewSwitch.tsx";
export { useSequenceSettings } from "./sequence-settings.ts";
