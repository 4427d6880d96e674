/** Notices that a reset of the GPU has emptied a canvas. */

/**
 * Calls `repaint` when `element`, or a canvas inside it, can be painted again after such a reset.
 * Returns a function that stops listening.
 */
export function onCanvasReset(element: HTMLElement, repaint: () => void): () => void {
  // The event doesn't bubble, so it is caught on its way down.
  element.addEventListener("contextrestored", repaint, { capture: true });
  return () => element.removeEventListener("contextrestored", repaint, { capture: true });
}
