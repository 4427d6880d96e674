/** Runs a function when the key of an action in `PAGE_KEYS` is pressed, wherever the focus is. */
import { useEffect, useEffectEvent } from "react";
import { type KeyAction, actionOf } from "../../keys/key-table.ts";
import { PAGE_KEYS } from "../../keys/keys.ts";

/** While `run` is undefined, the key is left to other listeners. */
export function usePageKey(action: KeyAction<typeof PAGE_KEYS>, run: (() => void) | undefined) {
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    if (run === undefined || actionOf(PAGE_KEYS, event) !== action) return;
    if (event.ctrlKey || event.metaKey || event.altKey || isTyping(event.target)) return;
    if (document.querySelector("dialog[open],[role=menu]") !== null) return;
    run();
    event.preventDefault();
    event.stopPropagation();
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => onKeyDown(event);
    // Before the stage, where Esc clears the selection.
    document.addEventListener("keydown", listener, { capture: true });
    return () => document.removeEventListener("keydown", listener, { capture: true });
  }, []);
}

function isTyping(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && target.matches("input, select, textarea");
}
