export { openedFiles } from "./dropped-files.ts";
export { DropTarget } from "./DropTarget.tsx";
export { LoadingBar, OpeningNotice } from "./LoadingBar.tsx";
