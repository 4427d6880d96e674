/** Gives the focus back to the button that opened a part, when the part is closed. */
import { useLayoutEffect, useRef } from "react";

/** `fallback`: where the focus goes if that button is gone. */
export function useReturnFocus(isOpen: boolean, fallback: () => void): void {
  const opener = useRef<Element | null>(null);
  useLayoutEffect(() => {
    if (isOpen) {
      opener.current = document.activeElement;
      return;
    }
    const button = opener.current;
    opener.current = null;
    // If it was closed with a button elsewhere, the focus stays there.
    if (button === null || document.activeElement !== document.body) return;
    if (button instanceof HTMLElement) button.focus();
    if (document.activeElement === document.body) fallback();
  }, [isOpen, fallback]);
}
