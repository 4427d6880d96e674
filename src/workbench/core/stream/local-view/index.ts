export { ViewMerger, type ViewSource, isMergeable } from "./view-merger.ts";
export { ViewReader } from "./view-reader.ts";
export { LocalView } from "./local-view.ts";
