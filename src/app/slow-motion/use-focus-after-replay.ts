/** Gives the focus back to the button that started slow motion, when that ends. */
import { useEffect, useLayoutEffect, useRef } from "react";
import { useAppStore, usePage } from "../ui/page/index.ts";
import { passFocusOn } from "../ui/pass-focus-on.ts";

/** The sentence's row is rendered anew after slow motion, so its button is another element. */
const BESIDE_SENTENCE = ".summary .watch-button";

export function useFocusAfterReplay(): void {
  const { store } = usePage();
  const isSlow = useAppStore((state) => state.slowMotion !== undefined);
  const opener = useRef<Element | null>(null);
  // An effect would come too late: by then the player has taken the focus.
  useEffect(
    () =>
      store.subscribe((state, before) => {
        if (state.slowMotion && !before.slowMotion) opener.current = document.activeElement;
      }),
    [store],
  );
  useLayoutEffect(() => {
    if (!isSlow) return undefined;
    // The microtask runs once the page is complete again.
    return () => queueMicrotask(() => returnFocus(opener.current));
  }, [isSlow]);
}

function returnFocus(opener: Element | null): void {
  // If slow motion was ended from elsewhere, the focus stays there.
  if (document.activeElement !== document.body) return;
  const button = opener?.matches(BESIDE_SENTENCE)
    ? document.querySelector(BESIDE_SENTENCE)
    : opener;
  if (button instanceof HTMLElement) button.focus({ preventScroll: true });
  if (document.activeElement === document.body) passFocusOn();
}
