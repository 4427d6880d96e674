export { CellName } from "./CellName.tsx";
export { LogCell } from "./LogCell.tsx";
export { LogTable, type TableRow } from "./LogTable.tsx";
export { ServerIcon, ServerShape } from "./ServerShape.tsx";
export { type CellLook, serialTag } from "./cell-look.ts";
