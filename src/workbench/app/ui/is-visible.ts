/** Whether styles let the element show. It stands in for `checkVisibility`, which needs Safari 17.4. */
export function isVisible(element: Element | null): boolean {
  if (element === null || element.getClientRects().length === 0) return false;
  return getComputedStyle(element).visibility === "visible";
}
