/**
 * Whether the reader has seen the page yet. A frame may load far below the fold, or on a later
 * slide, so what plays by itself waits for this.
 */
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";

/** So much of a frame must be in view. A large one may never fit into a phone's screen. */
const SHARE_IN_VIEW = 0.3;

const isSeen = createStore<boolean>(() => true);

export function markSeen(): void {
  isSeen.setState(true, true);
}

export function useIsSeen(): boolean {
  return useStore(isSeen);
}

/** Calls `begin` once: now, or when the page is first seen. */
export function whenSeen(begin: () => void): void {
  if (isSeen.getState()) return begin();
  isSeen.subscribe(begin);
}

/** Makes a frame count as unseen, until it is in view or gets the focus. */
export function awaitFirstSight(): void {
  isSeen.setState(false, true);
  window.addEventListener("focus", markSeen);

  const observer = new IntersectionObserver(
    (entries) => {
      if (entries.some(({ intersectionRatio }) => intersectionRatio >= SHARE_IN_VIEW)) markSeen();
    },
    { threshold: SHARE_IN_VIEW },
  );
  observer.observe(document.documentElement);
  whenSeen(() => observer.disconnect());
}
