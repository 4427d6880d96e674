/** The side panel: whether it is unfolded, and what it shows. */
import type { Instant } from "../../../core/base/index.ts";
import type { LogLinePlace } from "../session-logs.ts";
import type { SourceName } from "../session.ts";
import type { PreferenceStorage } from "./preferences.ts";
import type { ScreenState } from "./screen.ts";
import type { Slice } from "./slice.ts";

export type PanelTab = "incidents" | "nodes" | "events" | "inspector" | "protocol" | "logs";

export interface PanelState {
  readonly tab: PanelTab;
  readonly panelOpen: boolean;
  /** An instant within the incident whose card is open. */
  readonly incidentAt: Instant | undefined;
  /** The id of the open card, unless it was chosen only by its time. */
  readonly cardId: string | undefined;
  /** The log line that the Logs tab shows in its context. */
  readonly logLine: LogLinePlace | undefined;
  /** Whether the share panel has taken the side panel's place. */
  readonly isSharing: boolean;
  /** The sentence above the picture in full, while it is shortened there. */
  readonly wholeSentence: string | undefined;
}

export interface PanelActions {
  /** Switches to a tab and unfolds the panel. */
  setTab: (tab: PanelTab) => void;
  /** Shows the selected node's details. */
  showInspector: () => void;
  /** Folds the panel again if it was unfolded only to show a node's details. */
  leaveInspector: () => void;
  /** Folds or unfolds the panel, and remembers that for this kind of source. */
  setPanelOpen: (isOpen: boolean) => void;
  /** Unfolds the panel, unless the viewer has folded it. */
  suggestPanel: () => void;
  /** Keeps the panel from unfolding by itself, while the replicated log needs the room. */
  holdPanelBack: (isHeld: boolean) => void;
  /** Unfolds the panel for files and folds it otherwise, unless the viewer chose differently. */
  fitPanelTo: (source: SourceName) => void;
  /** Opens the card with that id, or else the one at that instant; `undefined` closes it. */
  openIncident: (at: Instant | undefined, cardId?: string) => void;
  showLogLine: (line: LogLinePlace | undefined) => void;
  setSharing: (isSharing: boolean) => void;
  setWholeSentence: (sentence: string | undefined) => void;
}

export const PANEL_RESET = { incidentAt: undefined, cardId: undefined, isSharing: false };

type Used = Pick<ScreenState, "exercise">;

export function createPanelSlice(
  storage?: PreferenceStorage,
): Slice<PanelState & PanelActions, Used> {
  // The viewer's choices are kept here too, because the browser may refuse to store them.
  const chosen = { live: storage?.loadPanelOpen("live"), files: storage?.loadPanelOpen("files") };
  let kind: keyof typeof chosen | undefined;
  let isHeldBack = false;

  // The page, not the viewer, decided to unfold the panel, so the page may fold it again.
  let isUnasked = false;
  let isOnlyForInspector = false;

  return (set, get) => ({
    ...PANEL_RESET,
    tab: "incidents",
    panelOpen: false,
    logLine: undefined,
    wholeSentence: undefined,
    setTab(tab) {
      isUnasked = false;
      isOnlyForInspector = false;
      set({ tab, panelOpen: true });
    },
    showInspector() {
      isUnasked = false;
      isOnlyForInspector ||= !get().panelOpen;
      set({ tab: "inspector", panelOpen: true });
    },
    leaveInspector() {
      if (isOnlyForInspector && get().tab === "inspector") {
        set({ tab: "incidents", panelOpen: false });
      }
      isOnlyForInspector = false;
    },
    setPanelOpen(panelOpen) {
      isUnasked = false;
      isOnlyForInspector = false;
      chosen[kind ?? "live"] = panelOpen;
      storage?.savePanelOpen(kind ?? "live", panelOpen);
      set({ panelOpen });
    },
    suggestPanel() {
      if (get().panelOpen || chosen[kind ?? "live"] === false) return;
      // An exercise's task is in the panel, so opening an exercise counts as asking for the panel.
      isUnasked = get().exercise === undefined;
      if (!isUnasked || !isHeldBack) set({ tab: "incidents", panelOpen: true });
    },
    holdPanelBack(isHeld) {
      isHeldBack = isHeld;
      if (isHeld && isUnasked && get().incidentAt === undefined) set({ panelOpen: false });
    },
    fitPanelTo(source) {
      const next = source.type === "recording" ? "files" : "live";
      if (next === kind) return;
      // A link can ask for a tab before its source is open.
      const isRequested = kind === undefined && get().panelOpen;
      kind = next;
      isUnasked = !isRequested && chosen[kind] === undefined;
      set({ panelOpen: isRequested || (chosen[kind] ?? kind === "files") });
    },
    openIncident(incidentAt, cardId) {
      if (incidentAt === undefined) {
        set({ incidentAt, cardId });
      } else {
        set({ incidentAt, cardId, tab: "incidents", panelOpen: true, isSharing: false });
      }
    },
    showLogLine: (logLine) => set({ logLine }),
    setSharing: (isSharing) => set({ isSharing }),
    setWholeSentence: (wholeSentence) => set({ wholeSentence }),
  });
}
