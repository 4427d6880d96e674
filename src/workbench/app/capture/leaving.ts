/** The ways in which a page can go and return. All of them end in a reload with a resume point. */
import { writeResumePoint } from "./resume-point.ts";

/** Why a page may soon be gone without a chance to write anything. */
export type Departure = "hidden" | "navigating";

/** A page that is still there after this long is not navigating any more. */
const NAVIGATION_MS = 20_000;

interface LeavingSession {
  leaveResumePoint(): void;
  /** Keeps a resume point up to date, until this is called with undefined. */
  expectDeparture(departure: Departure | undefined): void;
}

interface LeavingPage {
  readonly savedSessions: LeavingSession;
  /** Whether a reload would bring back all that the page shows. */
  readonly survivesReload: boolean;
}

export function watchLeaving(page: LeavingPage): void {
  if (!("addEventListener" in globalThis)) return;
  let hasLeft = false;
  let navigation: number | undefined;

  const review = (): void => {
    const hidden = document.hidden ? "hidden" : undefined;
    const departure = navigation === undefined ? hidden : "navigating";
    page.savedSessions.expectDeparture(hasLeft ? undefined : departure);
  };

  const stay = (): void => {
    clearTimeout(navigation);
    navigation = undefined;
    hasLeft = false;
    writeResumePoint(undefined);
    review();
  };

  review();
  // The browser may discard a hidden tab.
  document.addEventListener("visibilitychange", review);
  document.addEventListener("freeze", review);

  // On the way to another site, Chromium may drop what is stored at `pagehide`.
  window.addEventListener("beforeunload", () => {
    if (hasLeft) return;
    clearTimeout(navigation);
    navigation = window.setTimeout(stay, NAVIGATION_MS);
    review();
  });

  window.addEventListener("pagehide", () => {
    if (!hasLeft) page.savedSessions.leaveResumePoint();
    clearTimeout(navigation);
    hasLeft = true;
    review();
  });

  window.addEventListener("pageshow", ({ persisted }) => {
    if (!persisted) return;
    // The back/forward cache has closed the sockets, and the page would date that at its return.
    if (page.survivesReload) {
      location.reload();
    } else {
      stay();
    }
  });
}
