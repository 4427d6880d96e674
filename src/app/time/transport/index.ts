export { type Enqueue, createCommandQueue } from "./command-queue.ts";
export { SpeedMenu, type SpeedProps, speedGroups } from "./SpeedMenu.tsx";
export { type TimeControls, type TimeSource, createTimeControls } from "./time-controls.ts";
export { type FocusAreaOf, type OnOtherKey, useTimeKeys } from "./time-keys.ts";
export { speedAfter } from "./speed-scale.ts";
export { TransportButtons } from "./TransportButtons.tsx";
