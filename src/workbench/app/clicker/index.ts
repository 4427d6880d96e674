export { BlankScreen } from "./BlankScreen.tsx";
export { ClickerSwitch, NextStop } from "./ClickerControls.tsx";
export { useStartButton } from "./use-start-button.ts";
export { LectureOpening, useIsLectureOpening } from "./LectureOpening.tsx";
export { loadLectureClicker, useClicker } from "./use-clicker.ts";
