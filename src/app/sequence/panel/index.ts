export { type DiagramFormat, diagramSaver } from "./diagram-saver.ts";
export { ViewSwitch } from "./ViewSwitch.tsx";
export { useDiagramSettings } from "./diagram-settings.ts";
