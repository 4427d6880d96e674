export { BlankScreen } from "./BlankScreen.tsx";
export { ClickerSwitch, NextStop } from "./ClickerControls.tsx";
export { useClicker } from "./use-clicker.ts";
