/** Listens to the keyboard for as long as a component is mounted. */
import { useEffect, useEffectEvent } from "react";
import { type KeyAction, type KeyTable, actionOf } from "#viewer/app/input/key-table.ts";

/** A selector for the fields in which letters are typed. */
export const TEXT_FIELDS =
  "textarea, select, input:not([type=checkbox], [type=radio], [type=range])";

/** Whether a listener gets a key before the focused element, or after all other listeners. */
type Turn = "early" | "last";

/** Calls `handle` for every key, wherever the focus is. */
export function useKeyDown(turn: Turn, handle: (event: KeyboardEvent) => void): void {
  const onKeyDown = useEffectEvent(handle);
  useEffect(() => {
    const host: GlobalEventHandlers = turn === "early" ? document : window;
    const options = { capture: turn === "early" };
    const listener = (event: KeyboardEvent): void => onKeyDown(event);
    host.addEventListener("keydown", listener, options);
    return () => host.removeEventListener("keydown", listener, options);
  }, [turn]);
}

export function isDialogOrMenuOpen(): boolean {
  return document.querySelector("dialog[open], [role=menu]") !== null;
}

/**
 * Handles the keys of a whole screen. It skips a key if another listener has used it, if a dialog
 * or a menu is open, or if `isInScope` refuses it. `run` gets the key's action in `table`, if there
 * is one, and returns whether it has used the key.
 */
export function useKeys<Table extends KeyTable>(
  table: Table,
  isInScope: (event: KeyboardEvent, target: Element) => boolean,
  run: (action: KeyAction<Table> | undefined, event: KeyboardEvent, target: Element) => boolean,
): void {
  useKeyDown("last", (event) => {
    const { target } = event;
    if (event.defaultPrevented || isDialogOrMenuOpen()) return;
    if (!(target instanceof Element) || !isInScope(event, target)) return;
    const isUsed = run(actionOf(table, event), event, target);
    if (isUsed) event.preventDefault();
  });
}
