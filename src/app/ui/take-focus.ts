/** For the button that leads back from the operator's view. */

/** The button that opened this view is gone. A frame leaves the focus to the page around it. */
export function takeFocus(button: HTMLElement | null): void {
  if (document.hasFocus() && document.activeElement === document.body) button?.focus();
}
