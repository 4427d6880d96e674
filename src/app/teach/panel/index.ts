import { addStyles } from "../../parts/lazy/lazy-styles.ts";
import css from "./simulation.css?inline";

addStyles(css);

export { ModifiedMark } from "./break-a-rule/ModifiedMark.tsx";
export { SimulationTab } from "./SimulationTab.tsx";
export { StageTools } from "./stage/StageTools.tsx";
