/** The demo's keyboard shortcuts: one for each action, and Escape to clear the selection. */
import { useEffect } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import type { DemoAction } from "#viewer/core/protocol/index.ts";
import { DEMO_KEYS } from "../keys/keys.ts";
import type { AppState } from "../store/index.ts";
import {
  TEXT_FIELDS,
  useActions,
  useAppStore,
  useKeyDown,
  useKeys,
  usePage,
} from "../ui/page/index.ts";
import { demoText } from "./demo.text.ts";

/** The bar of buttons while it acts on a selected member or link, and the table of requests. */
const DESELECTING_CONTROLS = ".demo-actions.is-aimed, .request-table";

/** Key repeats are ignored: a key that is held down would crash one leader after the other. */
function isInScope(event: KeyboardEvent, target: Element): boolean {
  return !event.repeat && !target.matches(TEXT_FIELDS);
}

/**
 * The graph clears the selection on Escape only while it has the focus. This does the same from the
 * demo's controls, and moves the focus to the graph, since the focused button may disappear.
 */
function useEscapeToDeselect(): void {
  const actions = useActions();
  // "last": the focused element and the page's other listeners get the key first.
  useKeyDown("last", ({ key }) => {
    if (key !== "Escape") return;
    if (!document.activeElement?.closest(DESELECTING_CONTROLS)) return;
    actions.select(undefined);
    moveFocus(document.getElementById("graph"), { preventScroll: true });
  });
}

/** The advice to go back to live ends when it has been followed. */
function isRefusalOutdated({ notice, time, slowMotion }: AppState): boolean {
  if (notice === demoText.notLive) return time === undefined;
  return notice === demoText.inSlowMotion && slowMotion === undefined;
}

/**
 * Calls `press` for an action's key, wherever the focus is, except in a text field. `useKeys` also
 * ignores all keys while a menu or a dialog is open. The actions change the live cluster, so their
 * keys work only while that is in view.
 */
export function useDemoKeys(press: (action: DemoAction) => void): void {
  const { store } = usePage();
  useEscapeToDeselect();

  const isOutdated = useAppStore(isRefusalOutdated);
  useEffect(() => {
    if (isOutdated) store.getState().dismissNotice();
  }, [store, isOutdated]);

  useKeys(DEMO_KEYS, isInScope, (action) => {
    const { slowMotion, time, showNotice } = store.getState();
    if (action === undefined) return false;

    if (slowMotion !== undefined) {
      showNotice(demoText.inSlowMotion);
    } else if (time === undefined) {
      press(action);
    } else {
      showNotice(demoText.notLive);
    }

    return true;
  });
}
