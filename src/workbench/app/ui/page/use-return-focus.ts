/** Gives the focus back to the button that opened a part, when the part is closed. */
import { useLayoutEffect, useRef } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";

/** Restores the focus when `isOpen` turns false. Calls `fallback` if the opener is gone. */
export function useReturnFocus(isOpen: boolean, fallback: () => void): void {
  const opener = useRef<Element | null>(null);
  useLayoutEffect(() => {
    if (isOpen) {
      opener.current = document.activeElement;
      return;
    }

    const button = opener.current;
    opener.current = null;

    // Leave the focus alone if another element has it, such as the button that closed the part.
    if (button === null || document.activeElement !== document.body) return;
    if (button instanceof HTMLElement) moveFocus(button);
    if (document.activeElement === document.body) fallback();
  }, [isOpen, fallback]);
}
