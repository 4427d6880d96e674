/**
 * Moves the focus to the play button when a focused element disappears. Otherwise the focus would
 * fall to the body, where the playback keys do nothing.
 */
import { type RefObject, useEffect, useLayoutEffect } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";

/** True if the play button should have got the focus, but was not on the page yet. */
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
  moveFocus(playButton, { preventScroll: true });
}

/** Focuses the play button on mount, if `passFocusOn` was called before the button existed. */
export function useReceiveFocus(): void {
  useEffect(() => {
    if (isWaiting && document.activeElement === document.body) passFocusOn();
    isWaiting = false;
  }, []);
}
