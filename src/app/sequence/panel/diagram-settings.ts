/**
 * The viewer's choices: graph, sequence or both, the search, and the diagram's orientation. The
 * browser remembers the first, and the page's address has the first two.
 */
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { readAddress, readStored, updateAddress, writeStored } from "../../browser/index.ts";

export type ViewMode = "graph" | "diagram" | "both";

export interface DiagramSettings {
  readonly viewMode: ViewMode;
  /** As typed, valid or not. */
  readonly searchText: string;
  /** `down`: time runs downwards. */
  readonly orientation: "across" | "down";
}

export const VIEW_MODES: readonly ViewMode[] = ["graph", "diagram", "both"];
/** The text may come from a link. */
const MAX_TEXT_LENGTH = 400;

function parseViewMode(word: string | null | undefined): ViewMode | undefined {
  return VIEW_MODES.find((one) => one === word);
}

function initialSettings(): DiagramSettings {
  const { view, find: text = "" } = readAddress();
  const searchText = text.slice(0, MAX_TEXT_LENGTH);
  const stored = searchText === "" ? parseViewMode(readStored("diagram")) : "diagram";
  return {
    viewMode: parseViewMode(view) ?? stored ?? "graph",
    searchText,
    orientation: "down",
  };
}

export const diagramSettings = createStore<DiagramSettings>()(initialSettings);

export function useDiagramSettings<T>(selector: (settings: DiagramSettings) => T): T {
  return useStore(diagramSettings, selector);
}

export function setViewMode(viewMode: ViewMode): void {
  diagramSettings.setState({ viewMode });
  writeStored("diagram", viewMode);
  updateUrl();
}

const URL_DELAY_MS = 400;
let urlTimer: number | undefined;

export function setSearchText(text: string): void {
  diagramSettings.setState({ searchText: text.slice(0, MAX_TEXT_LENGTH) });
  // Browsers limit how often the address may change.
  window.clearTimeout(urlTimer);
  urlTimer = window.setTimeout(updateUrl, URL_DELAY_MS);
}

export function setOrientation(orientation: "across" | "down"): void {
  diagramSettings.setState({ orientation });
}

/** The graph alone and no search leave no trace in the address. */
function updateUrl(): void {
  const { viewMode, searchText } = diagramSettings.getState();
  updateAddress({
    view: viewMode === "graph" ? undefined : viewMode,
    find: searchText.trim() === "" ? undefined : searchText,
  });
}
