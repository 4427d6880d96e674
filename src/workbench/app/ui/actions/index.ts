export { ActionButton, type ActionName } from "./ActionButton.tsx";
export { ReadButton, actionGroup } from "./ActionMenus.tsx";
export { RequestTable } from "./RequestTable.tsx";
export { SelectionChip } from "./SelectionChip.tsx";
export { actionText, selectionText } from "./actions.text.ts";
