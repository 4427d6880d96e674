export { type SequenceFormat, sequenceSaver } from "./sequence-saver.ts";
export { ViewSwitch } from "./ViewSwitch.tsx";
export {
  endSearchWithSource,
  rereadSequenceSettings,
  setViewMode,
  useSequenceSettings,
} from "./sequence-settings.ts";
