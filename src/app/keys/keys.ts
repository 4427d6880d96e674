/**
 * The keyboard shortcuts of the page and the graph; `lazy-keys.ts` has the others. To add a key,
 * add a row to the table for the place where it works. The help and tooltips are generated from the
 * tables, and a test fails if the key is taken. Handle an action of `PAGE_KEYS` with `usePageKey`;
 * for the other tables, the compiler asks for the handler.
 */
import { type KeyTable, arrows } from "./key-table.ts";

/** The keys that work anywhere on the page. */
export const PAGE_KEYS = [
  [
    ["S"],
    "Hide everything but the picture and the line above it; Esc shows it again",
    { s: "toggleStageOnly", Escape: "leaveStageOnly" },
  ],
  [["D"], "The graph, the sequence of messages, or both", { d: "nextViewMode" }],
  [["?"], "This help", { "?": "openHelp" }],
] as const satisfies KeyTable;

export const GRAPH_KEYS = [
  [["←", "↑", "→", "↓"], "Select the next node in that direction", arrows("", "selectTowards")],
  [
    ["Home", "End"],
    "Select the first or the last node",
    { Home: "selectFirst", End: "selectLast" },
  ],
  [["Enter"], "Show all about the selected node", { Enter: "inspect", " ": "inspect" }],
  [["Shift", "arrow"], "Move the selected node, and pin it there", arrows("Shift+", "nudge")],
  [["P"], "Pin the selected node where it is, or unpin it", { p: "togglePin" }],
  [["Esc"], "Clear the selection", { Escape: "deselect" }],
  [["Alt", "arrow"], "Move the picture", arrows("Alt+", "pan")],
  [["+", "−"], "Zoom in, zoom out", { "+": "zoomIn", "=": "zoomIn", "-": "zoomOut" }],
  [["0"], "Show the whole cluster", { "0": "fit", f: "fit" }],
] as const satisfies KeyTable;
