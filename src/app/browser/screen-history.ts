/**
 * Makes the browser's Back and Forward buttons work. A click, key or drop that leads to another
 * screen adds one history entry. Any other change of the screen or the URL, such as loading,
 * updates the current entry.
 */

const GESTURES = ["click", "keydown", "change", "submit", "drop", "paste"];

interface Screens<Screen> {
  /** The screen in view, as plain data: the browser stores it with the entry. */
  current(): Screen;
  isSame(one: Screen, other: Screen): boolean;
  /**
   * Shows a history entry's screen after Back or Forward. `screen` is undefined for an entry that a
   * link or the address bar created.
   */
  show(screen: Screen | undefined): void;
}

let onAddressChange: (() => void) | undefined;

/** Replaces the URL in the address bar, without adding a history entry. */
export function showAddress(address: string): void {
  if (address === window.location.href) return;
  window.history.replaceState(window.history.state, "", address);
  onAddressChange?.();
}

/**
 * Starts keeping the browser's history in step with the screen. Returns a function that must be
 * called whenever the screen may have changed.
 */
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
    // The new screen has already overwritten the old entry's URL and title. Restore them, and then
    // add the new entry.
    history.replaceState(before.screen, "", before.href);
    document.title = before.title;
    history.pushState(entry.screen, "", entry.href);
    document.title = entry.title;
  };

  // Opening something changes the URL and the store several times, in any order. Wait for a
  // microtask, so that all these changes count as one.
  const settleSoon = (): void => {
    if (!isDue) queueMicrotask(settle);
    isDue = true;
  };
  for (const type of GESTURES) {
    window.addEventListener(
      type,
      () => {
        hasActed = true;
      },
      true,
    );
  }

  window.addEventListener("popstate", ({ state }) => {
    hasActed = false;
    screens.show((state as Screen | null) ?? undefined);
    settleSoon();
  });

  history.replaceState(entry.screen, "");
  onAddressChange = settleSoon;
  return settleSoon;
}
