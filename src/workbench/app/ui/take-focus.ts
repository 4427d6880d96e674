/** Moves the focus to the button that leads from the operator's view back to the playground. */
import { moveFocus } from "#viewer/app/input/focus.ts";

/**
 * A ref callback that focuses the button if nothing else has the focus, as happens when the button
 * that opened this view disappears.
 */
export function takeFocus(button: HTMLElement | null): void {
  if (document.activeElement === document.body) moveFocus(button);
}
