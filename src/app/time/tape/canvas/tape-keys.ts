/** The keys of the tape and their commands; they work while the tape has the focus. */
import { type KeyAction, actionOf } from "../../../keys/key-table.ts";
import { TAPE_KEYS } from "../../../keys/lazy-keys.ts";
import type { StretchEnd } from "./stretch.ts";

export type TapeCommand =
  /** Moves the playhead by a share of the window. */
  | { readonly type: "move"; readonly parts: number }
  | { readonly type: "zoom"; readonly factor: number }
  | { readonly type: "end"; readonly which: "first" | "last" }
  | { readonly type: "episode"; readonly direction: 1 | -1 }
  | { readonly type: "marker"; readonly direction: 1 | -1 }
  | { readonly type: "mark" }
  /** The selection: begin or end it at the playhead, zoom to it, repeat it, or drop it. */
  | { readonly type: "stretch"; readonly act: "edge" | "zoom" | "loop" | "drop" }
  /** Moves an end of the stretch to an instant, or by a share of the window. */
  | { readonly type: "edge"; readonly end: StretchEnd; readonly at: number }
  | { readonly type: "edge"; readonly end: StretchEnd; readonly parts: number }
  | { readonly type: "all" }
  /** The chosen marker has its name. */
  | { readonly type: "settle" };

/** An arrow key moves by this part of the window; with Shift ten times as far. */
const MOVE = 1 / 100;
const ZOOM_STEP = 1.5;

const COMMANDS: Readonly<Record<KeyAction<typeof TAPE_KEYS>, TapeCommand>> = {
  back: { type: "move", parts: -MOVE },
  forward: { type: "move", parts: MOVE },
  farBack: { type: "move", parts: -MOVE * 10 },
  farForward: { type: "move", parts: MOVE * 10 },
  zoomIn: { type: "zoom", factor: ZOOM_STEP },
  zoomOut: { type: "zoom", factor: 1 / ZOOM_STEP },
  showAll: { type: "all" },
  first: { type: "end", which: "first" },
  last: { type: "end", which: "last" },
  previousIncident: { type: "episode", direction: -1 },
  nextIncident: { type: "episode", direction: 1 },
  mark: { type: "mark" },
  previousMarker: { type: "marker", direction: -1 },
  nextMarker: { type: "marker", direction: 1 },
  setRangeEdge: { type: "stretch", act: "edge" },
  zoomToRange: { type: "stretch", act: "zoom" },
  loopRange: { type: "stretch", act: "loop" },
  clearRange: { type: "stretch", act: "drop" },
};

export function commandOfKey(key: string, shiftKey: boolean): TapeCommand | undefined {
  const action = actionOf(TAPE_KEYS, { key, shiftKey });
  return action && COMMANDS[action];
}

/** A key that is a command goes no further: the transport has other uses for some of them. */
export function listenToTapeKeys(
  host: HTMLElement,
  run: (command: TapeCommand) => void,
): () => void {
  const listener = (event: KeyboardEvent): void => {
    const command = commandOfKey(event.key, event.shiftKey);
    if (command === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    run(command);
    event.preventDefault();
    event.stopPropagation();
  };
  host.addEventListener("keydown", listener);
  return () => host.removeEventListener("keydown", listener);
}
