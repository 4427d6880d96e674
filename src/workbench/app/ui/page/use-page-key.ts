/** Runs a function when the key of an action in `PAGE_KEYS` is pressed, wherever the focus is. */
import { hasModifier } from "#viewer/app/input/key-press.ts";
import { type KeyAction, actionOf } from "#viewer/app/input/key-table.ts";
import { PAGE_KEYS } from "../../keys/keys.ts";
import { isDialogOrMenuOpen, useKeyDown } from "./use-keys.ts";

/** Binds the key of `action` to `run`. While `run` is undefined, other listeners get the key. */
export function usePageKey(action: KeyAction<typeof PAGE_KEYS>, run: (() => void) | undefined) {
  // Listen early, to get Esc before the graph uses it to clear the selection.
  useKeyDown("early", (event) => {
    if (run === undefined || actionOf(PAGE_KEYS, event) !== action) return;
    if (hasModifier(event) || isTyping(event.target)) return;
    if (isDialogOrMenuOpen()) return;
    if (!event.repeat) run();
    event.preventDefault();
    event.stopPropagation();
  });
}

function isTyping(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && target.matches("input, select, textarea");
}
