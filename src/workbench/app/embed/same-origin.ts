/** Tells whether the page around this frame is our own. */

/** Whether the embedding page has our own origin, and is not itself embedded in another page. */
export function isFramedBySameOrigin({ top, parent, location }: Window): boolean {
  try {
    return parent !== null && top === parent && parent.location.origin === location.origin;
  } catch {
    // Reading the location of another origin throws.
    return false;
  }
}
