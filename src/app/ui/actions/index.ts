export { ActionButton, type ActionName } from "./ActionButton.tsx";
