/**
 * The browser's history, by one rule: a click, key or drop that leads to another screen adds one
 * entry. Whatever else changes the screen or the address, such as loading, updates the current one.
 */

const GESTURES = ["click", "keydown", "change", "submit", "drop", "paste"];

interface Screens<Screen> {
  /** The screen in view, as plain data: the browser stores it with the entry. */
  current(): Screen;
  isSame(one: Screen, other: Screen): boolean;
  /** The browser has gone to an entry; one that a link or the address bar made has no screen. */
  show(screen: Screen | undefined): void;
}

let onAddressChange: (() => void) | undefined;

/** Changes the address line. That alone adds no entry. */
export function showAddress(address: string): void {
  if (address === window.location.href) return;
  window.history.replaceState(window.history.state, "", address);
  onAddressChange?.();
}

/** Returns the function to call whenever the screen may have changed. */
export function trackScreenHistory<Screen>(
  screens: Screens<Screen>,
  mayAddEntries: boolean,
): () => void {
  const { history, location } = window;
  const read = () => ({ screen: screens.current(), href: location.href, title: document.title });
  let entry = read();
  let hasActed = false;
  let isDue = false;
  const settle = (): void => {
    isDue = false;
    const before = entry;
    entry = read();
    if (screens.isSame(before.screen, entry.screen)) return;
    if (!hasActed || !mayAddEntries) return history.replaceState(entry.screen, "");
    hasActed = false;
    // The new screen has already written its address and title over those of the old one.
    history.replaceState(before.screen, "", before.href);
    document.title = before.title;
    history.pushState(entry.screen, "", entry.href);
    document.title = entry.title;
  };
  // Opening something takes several changes of address and store, in any order.
  const settleSoon = (): void => {
    if (!isDue) queueMicrotask(settle);
    isDue = true;
  };
  for (const type of GESTURES)
    window.addEventListener(
      type,
      () => {
        hasActed = true;
      },
      true,
    );
  window.addEventListener("popstate", ({ state }) => {
    hasActed = false;
    screens.show((state as Screen | null) ?? undefined);
    settleSoon();
  });
  history.replaceState(entry.screen, "");
  onAddressChange = settleSoon;
  return settleSoon;
}
