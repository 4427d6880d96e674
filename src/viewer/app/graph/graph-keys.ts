/** The keys that work while the graph has the focus. */
import { type KeyTable, arrows } from "../input/key-table.ts";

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
