/** The ways in which a page can go and return. All of them end in a reload with a bookmark. */
import { writeBookmark } from "./bookmark.ts";

interface LeavingPage {
  leaveBookmark(): void;
  /** Keeps a bookmark ready while the tab is hidden, since the browser may discard it unasked. */
  setHidden(isHidden: boolean): void;
  /** Whether a reload would bring back all that the page shows. */
  readonly survivesReload: boolean;
}

export function watchLeaving(page: LeavingPage): void {
  if (!("addEventListener" in globalThis)) return;
  let hasLeft = false;
  const noteVisibility = (): void => page.setHidden(!hasLeft && document.hidden);
  noteVisibility();
  document.addEventListener("visibilitychange", noteVisibility);
  document.addEventListener("freeze", noteVisibility);
  window.addEventListener("pagehide", () => {
    if (!hasLeft) page.leaveBookmark();
    hasLeft = true;
    noteVisibility();
  });
  window.addEventListener("pageshow", ({ persisted }) => {
    if (!persisted) return;
    // The back/forward cache has closed the sockets, and the page would date that at its return.
    if (page.survivesReload) return location.reload();
    hasLeft = false;
    writeBookmark(undefined);
  });
}
