/** Gives the focus back to the button that started slow motion, when that ends. */
import { useEffect, useLayoutEffect, useRef } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { useAppStore, usePage } from "../ui/page/index.ts";
import { passFocusOn } from "../ui/pass-focus-on.ts";

/**
 * Selects the button beside the summary sentence. It must be looked up again after slow motion,
 * because its row is then rendered anew.
 */
const BESIDE_SENTENCE = ".summary .watch-button";

export function useFocusAfterReplay(): void {
  const { store } = usePage();
  const isSlow = useAppStore((state) => state.slowMotion !== undefined);
  const opener = useRef<Element | null>(null);

  // Note the focused element as soon as the store changes. By the time that an effect runs, the
  // replay's controls have taken the focus.
  useEffect(
    () =>
      store.subscribe((state, before) => {
        if (state.slowMotion && !before.slowMotion) opener.current = document.activeElement;
      }),
    [store],
  );

  useLayoutEffect(() => {
    if (!isSlow) return undefined;
    // When slow motion ends, wait for a microtask, so that React has put the button back.
    return () => queueMicrotask(() => returnFocus(opener.current));
  }, [isSlow]);
}

function returnFocus(opener: Element | null): void {
  // If slow motion was ended from elsewhere, the focus stays there.
  if (document.activeElement !== document.body) return;
  const button = opener?.matches(BESIDE_SENTENCE)
    ? document.querySelector(BESIDE_SENTENCE)
    : opener;
  if (button instanceof HTMLElement) moveFocus(button, { preventScroll: true });
  if (document.activeElement === document.body) passFocusOn();
}
