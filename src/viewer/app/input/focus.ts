/**
 * Moves the focus. A frame may do so only while it has the focus already: otherwise it would take
 * the keys from the page around it, and scroll that page to itself.
 */

export function isFramed(): boolean {
  return window.parent !== window;
}

function mayMoveFocus(): boolean {
  return !isFramed() || document.hasFocus();
}

export function moveFocus(element: HTMLElement | null | undefined, options?: FocusOptions): void {
  if (mayMoveFocus()) element?.focus(options);
}

export function showModal(dialog: HTMLDialogElement | null): void {
  if (dialog === null) return;
  // Opening focuses the dialog, unless it is inert.
  dialog.inert = !mayMoveFocus();
  dialog.showModal();
  dialog.inert = false;
}

/** Gives the focus to the page around the frame, so that the next key goes there. */
export function handBackKeys(): void {
  if (isFramed() && document.hasFocus()) window.parent.focus();
}
