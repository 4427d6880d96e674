/** Moves the focus to the button that leads from the operator's view back to the playground. */

/**
 * A ref callback that focuses the button if nothing else has the focus, as happens when the button
 * that opened this view disappears. An iframe never takes the focus from the page around it.
 */
export function takeFocus(button: HTMLElement | null): void {
  if (document.hasFocus() && document.activeElement === document.body) button?.focus();
}
