/** Keeps a clicker's start button, which sends F5 and Esc in turns, from ending the lecture. */
import { useInsertionEffect } from "react";
import { usePage } from "../ui/page/index.ts";
import { isProjected } from "../ui/projector.ts";
import { clickerText } from "./clicker.text.ts";

/** In the projector view, ignores F5, and an Esc that is the next key. Call it at the page's root. */
export function useStartButton(): void {
  const { store } = usePage();

  // An insertion effect runs first of all, so this listener gets a key before any other.
  useInsertionEffect(() => {
    let isStarted = false;
    const listener = (event: KeyboardEvent): void => {
      const isStart = event.key === "F5" && !event.ctrlKey && !event.metaKey && isProjected();
      const isEnd = event.key === "Escape" && isStarted;
      isStarted = isStart;
      if (!isStart && !isEnd) return;

      event.preventDefault();
      event.stopImmediatePropagation();
      store.getState().showNotice(isStart ? clickerText.ignoresF5 : clickerText.ignoresEscape);
    };

    window.addEventListener("keydown", listener, { capture: true });
    return () => window.removeEventListener("keydown", listener, { capture: true });
  }, [store]);
}
