/**
 * The viewer's settings for the sequence: the view (graph, sequence or both), the search, folding
 * and orientation. The browser remembers the view, and the URL holds all but the orientation.
 */
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import {
  readAddress,
  readStored,
  showAddress,
  updateAddress,
  withParameters,
  writeStored,
} from "../browser/index.ts";
import { type AppStore, sourceKey } from "../store/index.ts";
import { migrateSearch } from "./earlier-search.ts";

/** Which pictures are shown. Links and stored settings call the sequence "diagram". */
type ViewMode = "graph" | "diagram" | "both";

interface SequenceSettings {
  readonly viewMode: ViewMode;
  /** The search as it was typed, whether valid or not. */
  readonly searchText: string;
  /** Whether idle time is skipped. The sequence then shows rows instead of a time axis. */
  readonly isFolded: boolean;
  /** The direction in which time runs. With idle time folded, it is always `down`. */
  readonly orientation: "across" | "down";
}

export const VIEW_MODES: readonly ViewMode[] = ["graph", "diagram", "both"];
/** The longest search text. It is limited here too, because it may come from a link. */
const MAX_TEXT_LENGTH = 400;

function parseViewMode(word: string | null | undefined): ViewMode | undefined {
  return VIEW_MODES.find((one) => one === word);
}

function initialSettings(): SequenceSettings {
  const { view, fold, find: text = "" } = readAddress();
  const searchText = migrateSearch(text.slice(0, MAX_TEXT_LENGTH));
  const stored = searchText === "" ? parseViewMode(readStored("diagram")) : "diagram";
  return {
    viewMode: parseViewMode(view) ?? stored ?? "graph",
    searchText,
    isFolded: fold !== "off",
    orientation: "down",
  };
}

export const sequenceSettings = createStore<SequenceSettings>()(initialSettings);

/** Reads the settings anew, for an address that was corrected after this module had loaded. */
export function rereadSequenceSettings(): void {
  sequenceSettings.setState(initialSettings());
}

export function useSequenceSettings<T>(selector: (settings: SequenceSettings) => T): T {
  return useStore(sequenceSettings, selector);
}

export function setViewMode(viewMode: ViewMode): void {
  sequenceSettings.setState({ viewMode });
  writeStored("diagram", viewMode);
  updateUrl();
}

const URL_DELAY_MS = 400;
let urlTimer: number | undefined;

export function setSearchText(text: string): void {
  sequenceSettings.setState({ searchText: text.slice(0, MAX_TEXT_LENGTH) });
  // Update the URL only once typing pauses, because browsers limit how often it may change.
  window.clearTimeout(urlTimer);
  urlTimer = window.setTimeout(updateUrl, URL_DELAY_MS);
}

/** Ends the search with the source in which it was made. A link's search is for the first one. */
export function endSearchWithSource(store: AppStore): void {
  let searched = sourceKey(store.getState());
  store.subscribe((state) => {
    const source = sourceKey(state);
    if (source === undefined || source === searched) return;

    const isFirst = searched === undefined;
    searched = source;
    if (isFirst) return;

    sequenceSettings.setState({ searchText: "" });
    updateAddress({ find: undefined });
  });
}

export function setOrientation(orientation: "across" | "down"): void {
  if (orientation === "across") setFolded(false);
  sequenceSettings.setState({ orientation });
}

export function setFolded(isFolded: boolean): void {
  sequenceSettings.setState({ isFolded, ...(isFolded && { orientation: "down" }) });
  updateUrl();
}

/** Writes the settings into the URL, leaving out those that have their default value. */
function updateUrl(): void {
  const { viewMode, searchText, isFolded } = sequenceSettings.getState();
  // The view goes behind the search, whose end can't be told from a full stop after the link.
  const address = withParameters(window.location.href, { view: undefined });
  showAddress(
    withParameters(address, {
      find: searchText.trim() === "" ? undefined : searchText,
      view: viewMode === "graph" ? undefined : viewMode,
      fold: isFolded ? undefined : "off",
    }),
  );
}
