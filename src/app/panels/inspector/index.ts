export { InspectorSwitch } from "./InspectorSwitch.tsx";
export { InspectorTab } from "./InspectorTab.tsx";
