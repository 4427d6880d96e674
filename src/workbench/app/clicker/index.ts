export { BlankScreen } from "./BlankScreen.tsx";
export { ClickerSwitch, NextStop } from "./ClickerControls.tsx";
export { useStartButton } from "./use-start-button.ts";
export { useClicker } from "./use-clicker.ts";
