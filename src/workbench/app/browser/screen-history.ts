/**
 * Makes the browser's Back and Forward buttons work. A click, key or drop that leads to another
 * screen adds one history entry. Any other change of the screen or the URL, such as loading,
 * updates the current entry.
 *
 * An entry also holds *notes*: small facts that are not for a link, but must outlast a reload.
 */
import { isObject } from "#viewer/core/base/index.ts";

type NoteName =
  /** The names of the files that a reload has closed. */
  | "closedFiles"
  /** The same for the second recording of a comparison. */
  | "closedBeside"
  /** The caption in view, whether its answer is checked, and the chosen answers. */
  | "caption"
  /** The captions that were removed, each with its run as it was before. */
  | "lostCaptions"
  /** The headline of the recorded lecture's slide. Only 0.12.0 writes it. */
  | "slide"
  /** The token in a frame's `src`. */
  | "token";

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
let addsEntries = false;

/** Replaces the URL in the address bar, without adding a history entry. */
export function showAddress(address: string): void {
  if (address === window.location.href) return;
  window.history.replaceState(window.history.state, "", address);
  onAddressChange?.();
}

/** The browser's state of the current entry is the fields of its screen, and `notes`. */
function readEntry(): {
  readonly notes: Readonly<Record<string, unknown>>;
  readonly screen: object;
} {
  const state: unknown = window.history.state;
  const { notes, ...screen } = isObject(state) ? state : {};
  return { notes: isObject(notes) ? notes : {}, screen };
}

/** Callers must validate a note, because another release may have written it. */
export function readNote(name: NoteName): unknown {
  return readEntry().notes[name];
}

export function writeNote(name: NoteName, note: unknown): void {
  const { notes, screen } = readEntry();
  if (JSON.stringify(note) === JSON.stringify(notes[name])) return;
  window.history.replaceState({ ...screen, notes: { ...notes, [name]: note } }, "");
}

/**
 * Adds a history entry although the screen stays the same. Back then opens `address` like a link,
 * with the notes as they are now.
 */
export function keepForBack(address: string): void {
  if (!addsEntries) return;
  const { history, location } = window;
  const { href } = location;
  const state: unknown = history.state;
  history.replaceState({ notes: readEntry().notes }, "", address);
  history.pushState(state, "", href);
}

/**
 * Starts keeping the browser's history in step with the screen. Returns a function that must be
 * called whenever the screen may have changed.
 */
export function trackScreenHistory<Screen extends object>(
  screens: Screens<Screen>,
  mayAddEntries: boolean,
): () => void {
  const { history, location } = window;
  const read = () => ({ screen: screens.current(), href: location.href, title: document.title });
  const withNotes = (screen: Screen) => ({ ...screen, notes: readEntry().notes });
  let entry = read();
  let hasActed = false;
  let isDue = false;

  const settle = (): void => {
    isDue = false;
    const before = entry;
    entry = read();
    if (screens.isSame(before.screen, entry.screen)) return;
    if (!hasActed) return history.replaceState(withNotes(entry.screen), "");

    hasActed = false;
    if (!mayAddEntries) {
      return history.replaceState({ ...entry.screen, notes: { token: readNote("token") } }, "");
    }

    // The new screen has already overwritten the old entry's URL and title. Restore them, and then
    // add the new entry.
    history.replaceState(withNotes(before.screen), "", before.href);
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

  window.addEventListener("popstate", () => {
    hasActed = false;
    const { screen } = readEntry();
    screens.show(Object.keys(screen).length === 0 ? undefined : (screen as Screen));
    settleSoon();
  });

  history.replaceState(withNotes(entry.screen), "");
  addsEntries = mayAddEntries;
  onAddressChange = settleSoon;
  return settleSoon;
}
