/**
 * The viewer's choices: graph, sequence or both, the search, folding, and the sequence's
 * orientation. The browser remembers the first, and the page's address has the first three.
 */
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { readAddress, readStored, updateAddress, writeStored } from "../browser/index.ts";

/** Links and stored settings call the sequence "diagram". */
type ViewMode = "graph" | "diagram" | "both";

interface SequenceSettings {
  readonly viewMode: ViewMode;
  /** As typed, valid or not. */
  readonly searchText: string;
  /** Idle time is folded: rows take the place of the proportional axis. */
  readonly isFolded: boolean;
  /** `down`: time runs downwards, as it always does in rows. */
  readonly orientation: "across" | "down";
}

export const VIEW_MODES: readonly ViewMode[] = ["graph", "diagram", "both"];
/** The text may come from a link. */
const MAX_TEXT_LENGTH = 400;

function parseViewMode(word: string | null | undefined): ViewMode | undefined {
  return VIEW_MODES.find((one) => one === word);
}

function initialSettings(): SequenceSettings {
  const { view, fold, find: text = "" } = readAddress();
  const searchText = text.slice(0, MAX_TEXT_LENGTH);
  const stored = searchText === "" ? parseViewMode(readStored("diagram")) : "diagram";
  return {
    viewMode: parseViewMode(view) ?? stored ?? "graph",
    searchText,
    isFolded: fold !== "off",
    orientation: "down",
  };
}

export const sequenceSettings = createStore<SequenceSettings>()(initialSettings);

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
  // Browsers limit how often the address may change.
  window.clearTimeout(urlTimer);
  urlTimer = window.setTimeout(updateUrl, URL_DELAY_MS);
}

export function setOrientation(orientation: "across" | "down"): void {
  if (orientation === "across") setFolded(false);
  sequenceSettings.setState({ orientation });
}

export function setFolded(isFolded: boolean): void {
  sequenceSettings.setState({ isFolded, ...(isFolded && { orientation: "down" }) });
  updateUrl();
}

/** The defaults leave no trace in the address. */
function updateUrl(): void {
  const { viewMode, searchText, isFolded } = sequenceSettings.getState();
  updateAddress({
    view: viewMode === "graph" ? undefined : viewMode,
    find: searchText.trim() === "" ? undefined : searchText,
    fold: isFolded ? undefined : "off",
  });
}
