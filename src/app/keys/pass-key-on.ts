/** Passes a key on to a part of the page that is still being loaded. */
import { type KeyPress, actionOf } from "./key-table.ts";
import { GRAPH_KEYS, PAGE_KEYS } from "./keys.ts";

const DRAWN = ":has(canvas[width])";
/** Each matches once its part listens to keys and has been drawn. */
const PARTS = {
  picture:
    ":is([data-view=diagram] #sequence, [data-view]:not([data-view=diagram]) #graph)" + DRAWN,
  timeline: ".timeline-host[aria-valuetext]",
};
const MOST_FRAMES = 600;

/** The ring is never moved or zoomed, and has no sequence: the operator's view has those. */
export function needsOperatorView(event: KeyboardEvent): boolean {
  const action = actionOf(PAGE_KEYS, event) ?? actionOf(GRAPH_KEYS, event) ?? "";
  return ["nextViewMode", "zoomIn", "zoomOut", "fit", "pan", "nudge"].includes(action);
}

/** Gives that part the focus as soon as it is there, and presses the key again. */
export function passKeyOn(
  { key, shiftKey = false, altKey = false }: KeyPress,
  to: keyof typeof PARTS,
): void {
  const press = (frames: number): void => {
    const part = document.querySelector<HTMLElement>(PARTS[to]);
    if (part === null && frames < MOST_FRAMES) requestAnimationFrame(() => press(frames + 1));
    part?.focus();
    const init = { key, shiftKey, altKey, bubbles: true, cancelable: true };
    part?.dispatchEvent(new KeyboardEvent("keydown", init));
  };
  press(0);
}
