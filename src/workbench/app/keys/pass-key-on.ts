/** Passes a key on to a part of the page that is about to be shown. */
import { moveFocus } from "#viewer/app/input/focus.ts";
import type { KeyPress } from "#viewer/app/input/key-press.ts";
import { actionOf } from "#viewer/app/input/key-table.ts";
import { GRAPH_KEYS, PAGE_KEYS } from "./keys.ts";

const DRAWN = ":has(canvas[width])";
/** A selector for each part. It matches only once the part has been drawn and listens to keys. */
const PARTS = {
  picture:
    ":is([data-view=diagram] #sequence, [data-view]:not([data-view=diagram]) #graph)" + DRAWN,
  timeline: ".timeline-host[aria-valuetext]",
};
const MOST_FRAMES = 600;

/**
 * Whether a key zooms, moves or switches the picture. The classroom's fixed ring of servers can do
 * none of that, so such a key has to open the operator's view.
 */
export function needsOperatorView(event: KeyboardEvent): boolean {
  const action = actionOf(PAGE_KEYS, event) ?? actionOf(GRAPH_KEYS, event) ?? "";
  return ["nextViewMode", "zoomIn", "zoomOut", "fit", "pan", "nudge"].includes(action);
}

/**
 * Waits until the part `to` is on the page, gives it the focus, and presses the key there again.
 */
export function passKeyOn(
  { key, code = "", shiftKey = false, altKey = false }: KeyPress,
  to: keyof typeof PARTS,
): void {
  const press = (frames: number): void => {
    const part = document.querySelector<HTMLElement>(PARTS[to]);
    if (part === null && frames < MOST_FRAMES) requestAnimationFrame(() => press(frames + 1));
    moveFocus(part);
    const init = { key, code, shiftKey, altKey, bubbles: true, cancelable: true };
    part?.dispatchEvent(new KeyboardEvent("keydown", init));
  };
  press(0);
}
