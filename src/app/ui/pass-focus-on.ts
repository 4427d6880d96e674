/**
 * When a focused part disappears, the play button gets the focus. Otherwise it would fall to the
 * body, where the playback keys do nothing.
 */
import { type RefObject, useEffect, useLayoutEffect } from "react";

/** The play button was not loaded yet: it takes the focus when it appears. */
let isWaiting = false;

export function usePassFocusOn(part: RefObject<HTMLElement | null>): void {
  // A layout effect runs before the part is removed, while it still has the focus.
  useLayoutEffect(() => {
    const { current } = part;
    return () => {
      if (current?.contains(document.activeElement) === true) passFocusOn();
    };
  }, [part]);
}

export function passFocusOn(): void {
  const playButton =
    document.querySelector<HTMLElement>("dialog[open] .transport .play") ??
    document.querySelector<HTMLElement>(".time .play");
  isWaiting = playButton === null;
  playButton?.focus({ preventScroll: true });
}

/** For the part that holds the play button. */
export function useReceiveFocus(): void {
  useEffect(() => {
    if (isWaiting && document.activeElement === document.body) passFocusOn();
    isWaiting = false;
  }, []);
}
