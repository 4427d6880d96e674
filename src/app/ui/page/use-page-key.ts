/** Runs a function when the key of an action in `PAGE_KEYS` is pressed, wherever the focus is. */
import { useEffect, useEffectEvent } from "react";
import { hasModifier } from "../../keys/key-press.ts";
import { type KeyAction, actionOf } from "../../keys/key-table.ts";
import { PAGE_KEYS } from "../../keys/keys.ts";

/** Binds the key of `action` to `run`. While `run` is undefined, other listeners get the key. */
export function usePageKey(action: KeyAction<typeof PAGE_KEYS>, run: (() => void) | undefined) {
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    if (run === undefined || actionOf(PAGE_KEYS, event) !== action) return;
    if (hasModifier(event) || isTyping(event.target)) return;
    if (document.querySelector("dialog[open],[role=menu]") !== null) return;
    run();
    event.preventDefault();
    event.stopPropagation();
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => onKeyDown(event);
    // Listen in the capture phase, to get Esc before the graph uses it to clear the selection.
    document.addEventListener("keydown", listener, { capture: true });
    return () => document.removeEventListener("keydown", listener, { capture: true });
  }, []);
}

function isTyping(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && target.matches("input, select, textarea");
}
