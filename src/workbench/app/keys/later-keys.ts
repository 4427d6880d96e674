/** The keyboard shortcuts of the features that load on demand. `keys.ts` says how to add one. */
import { type KeyTable, arrows } from "#viewer/app/input/key-table.ts";
import { CLICKER_KEYS, SKIP, TENTHS } from "./keys.ts";

export const SEQUENCE_KEYS = [
  [
    ["←", "→"],
    "To the previous or the next message, of the selected node if there is one",
    { ArrowLeft: "selectNext", ArrowRight: "selectNext" },
  ],
  [
    ["↑", "↓"],
    "Select the previous or the next node",
    { ArrowUp: "selectNext", ArrowDown: "selectNext" },
  ],
  [["Enter"], "Show the cluster as it was at the selected message", { Enter: "seek" }],
  [["Alt", "arrow"], "Move along time, or over the nodes", arrows("Alt+", "pan")],
  [["+", "−"], "Zoom in, zoom out", { "+": "zoomIn", "=": "zoomIn", "-": "zoomOut" }],
  [["0"], "Show the whole history", { "0": "showAll" }],
  [
    ["Home", "End"],
    "To the beginning; follow the present",
    { Home: "showBeginning", End: "follow" },
  ],
  [["Esc"], "Deselect the message, then the node", { Escape: "deselect" }],
] as const satisfies KeyTable;

/** The keys of the playground, outside text fields. `PLAYBACK_KEYS` work there too. */
export const PLAYGROUND_KEYS = [
  [["C", "U"], "Crash the server; restart the one that crashed last", { c: "crash", u: "restart" }],
  [["W"], "Write to the server", { w: "write" }],
  [
    ["X", "H"],
    "Cut the server off or cut the selected link, and undo that; heal all cuts",
    { x: "cut", h: "heal" },
  ],
  [["I"], "Pause, and show the fields of the next message", { i: "inspectMessage" }],
  [["N"], "Mark the leader's nextIndex and matchIndex in the logs", { n: "toggleProgress" }],
  [
    ["E", "J", "K"],
    "Show the rules that a server followed; to the next or the previous decision",
    { e: "rules", j: "nextDecision", k: "previousDecision" },
  ],
  [["Del"], "Drop the open message, or the next to arrive", { Delete: "drop", Backspace: "drop" }],
  [["Ctrl", "Z"], "Undo the last action", { "Ctrl+z": "undo" }],
  [["T"], "Let an election timer run out", { t: "timeOut" }],
  [
    ["←", "→", "Home", "End"],
    "Select another server",
    { ...arrows("", "choose"), Home: "choose", End: "choose" },
  ],
  [["Enter"], "Show the server's state", { Enter: "inspect" }],
  [["Menu"], "More actions; Shift and F10 too", { ContextMenu: "more", "Shift+F10": "more" }],
  [["P"], "Projector view", { p: "toggleProjector" }],
  [["Esc"], "Close the side column, clear the selection, leave the projector", { Escape: "leave" }],
] as const satisfies KeyTable;

/** The keys for viewing a test run of a student's own Raft. `PLAYBACK_KEYS` work there too. */
export const OWN_RAFT_KEYS = [
  [
    ["←", "→"],
    "To the previous or the next step, leader or finding",
    { ArrowLeft: "previousStep", ArrowRight: "nextStep" },
  ],
  [["Home", "End"], "To the beginning or the end of the test", { Home: "first", End: "last" }],
  [
    ["N"],
    "To the next finding; with Shift to the previous one",
    { n: "nextFinding", "Shift+n": "previousFinding" },
  ],
] as const satisfies KeyTable;

/** The keys of a lesson, wherever the focus is. */
export const LESSON_KEYS = [
  ...CLICKER_KEYS,
  [
    ["1", "…", "4"],
    "Choose an answer",
    { "1": "choose", "2": "choose", "3": "choose", "4": "choose" },
  ],
  [["Space"], "Pause the step, or play on", { " ": "pause" }],
  [["R"], "Watch the step again", { r: "replay" }],
  [["L"], "The servers, or their logs", { l: "swap" }],
  [["P"], "Projector view; Esc leaves it", { p: "toggleProjector", Escape: "leaveProjector" }],
] as const satisfies KeyTable;

/** The keys for two recordings side by side. `PLAYBACK_KEYS` work there too. */
export const COMPARISON_KEYS = [
  [
    ["N"],
    "To the next difference; with Shift to the previous one",
    { n: "nextDivergence", "Shift+n": "previousDivergence" },
  ],
] as const satisfies KeyTable;

/** `SEEK_KEYS` with help texts for two recordings. Esc has no action: the dialog handles it. */
export const COMPARISON_SEEK_KEYS = [
  [["←", "→"], "5 s back or forward; with Shift 30 s", SKIP],
  [["0", "…", "9"], "To that tenth of both recordings", TENTHS],
  [["Home"], "To the earlier beginning", { Home: "seekBeginning" }],
  [["End"], "To the later end", { End: "goLive" }],
  [["Esc"], "Back to the first recording alone", {}],
] as const satisfies KeyTable;
