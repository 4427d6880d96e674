/** Hands the keys back to the page around the frame, on a key that has nothing to do here. */
import { handBackKeys } from "#viewer/app/input/focus.ts";
import { type AppState, type AppStore, hasSelection } from "../store/index.ts";
import { TEXT_FIELDS, beyondListeners, isDialogOrMenuOpen } from "../ui/page/index.ts";

export function handBackOnSpareKeys(store: AppStore): void {
  let lastKey = "";

  // Listen first, to see what there is to close before the key has closed it.
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, target } = event;
    // A clicker's start button sends F5 and Esc in turns.
    const followsStart = lastKey === "F5";
    lastKey = key;
    if (isDialogOrMenuOpen() || !(target instanceof Element)) return;

    const state = store.getState();
    if (key === "Escape" && !followsStart && !hasSomethingToClose(state, target)) {
      // The graph takes Esc even if nothing is selected.
      const isSpare = () => !event.defaultPrevented || target.id === "graph";
      afterAllListeners(event, isSpare);
    } else if (key === "PageDown" && isAtPresent(state)) {
      // The graph would pause, to look for a later change.
      event.stopPropagation();
      handBackKeys();
      for (const listener of beyondListeners) listener("goOn");
    }
  };

  window.addEventListener("keydown", onKeyDown, { capture: true });
}

function hasSomethingToClose(state: AppState, target: Element): boolean {
  const isTyping = target.matches(TEXT_FIELDS) && state.session !== undefined;
  // Within `:is`, a browser without popovers takes the selector for no error.
  const hasPopover = document.querySelector(":is(:popover-open)") !== null;
  return isTyping || hasPopover || state.isSharing || hasSelection(state);
}

/** Whether nothing lies ahead: the frame shows its start page, or a live cluster as it is now. */
function isAtPresent({ session, lesson, time, slowMotion }: AppState): boolean {
  const isLive = session === undefined || session.name.type === "live";
  return isLive && (lesson ?? time ?? slowMotion) === undefined;
}

/** A listener that is added while the key is on its way comes last, unless the key is stopped. */
function afterAllListeners(event: KeyboardEvent, isSpare: () => boolean): void {
  const onKeyDown = (last: KeyboardEvent): void => {
    if (last === event && isSpare()) handBackKeys();
  };
  window.addEventListener("keydown", onKeyDown, { once: true });
}
