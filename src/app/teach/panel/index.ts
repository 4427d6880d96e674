export { ModifiedMark } from "./break-a-rule/ModifiedMark.tsx";
export { SimulationTab } from "./SimulationTab.tsx";
export { StageTools } from "./stage/StageTools.tsx";
