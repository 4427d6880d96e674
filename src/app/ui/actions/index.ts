export { ActionButton, type ActionName } from "./ActionButton.tsx";
export { ReadButton, actionGroup } from "./ActionMenus.tsx";
export { RequestTable } from "./RequestTable.tsx";
export { actionText } from "./actions.text.ts";
