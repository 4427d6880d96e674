export { openedFiles } from "./DropTarget.tsx";
export { DropTarget } from "./DropTarget.tsx";
export { LoadingBar, OpeningNotice } from "./LoadingBar.tsx";
