export { AlarmLine } from "./AlarmLine.tsx";
export { AlarmSettingsDialog } from "./AlarmSettingsDialog.tsx";
export { ConnectionAdvice, ConnectionCard } from "./ConnectionCard.tsx";
export { NowChip } from "./NowChip.tsx";
