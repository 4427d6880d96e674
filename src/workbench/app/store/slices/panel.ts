/**
 * The side panel: whether it is open, and what it shows.
 *
 * Both the viewer and the page open and close it, and the viewer's choice comes first. That choice
 * is remembered separately for files and for all other sources. Until the viewer has chosen:
 *
 * - The panel is open for files, and closed otherwise (`fitPanelTo`).
 * - A problem that lasts opens it (`suggestPanel`), but only into room that the graph has already
 *   left to another pane (`setPanelRoom`).
 * - If the page opened it, the page closes it when the replicated log needs the room
 *   (`holdPanelBack`).
 *
 * On a phone the panel covers the picture, and on a projector it is for operators only. There it is
 * put away, and opens only when it is asked for there and then (`setPanelAway`).
 */
import type { Instant } from "#viewer/core/base/index.ts";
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
  /** Whether the ballot table is beside the graph, so that nothing else need repeat it. */
  readonly showsBallots: boolean;
  /** Whether the viewer has asked for that table or for the log, since the page last switched. */
  readonly wantsBallots: boolean | undefined;
}

export interface PanelActions {
  /** Switches to a tab and opens the panel. */
  setTab: (tab: PanelTab) => void;
  /** Shows the selected node's details. */
  showInspector: () => void;
  /** Closes the panel again if it was opened only to show a node's details. */
  leaveInspector: () => void;
  /** Opens or closes the panel as the viewer asks, and remembers that for this kind of source. */
  setPanelOpen: (isOpen: boolean) => void;
  /** Opens the panel, unless the viewer has closed it. */
  suggestPanel: () => void;
  /** Tells whether the panel can open without moving the graph. */
  setPanelRoom: (isFree: boolean) => void;
  /** Keeps the panel from opening by itself, while the replicated log needs the room. */
  holdPanelBack: (isHeld: boolean) => void;
  /** Closes the panel and keeps it from opening by itself, or gives it back as it was. */
  setPanelAway: (isAway: boolean) => void;
  /** Opens the panel for files and closes it otherwise, unless the viewer chose differently. */
  fitPanelTo: (source: SourceName) => void;
  /** Opens the card with that id, or else the one at that instant; `undefined` closes it. */
  openIncident: (at: Instant | undefined, cardId?: string) => void;
  showLogLine: (line: LogLinePlace | undefined) => void;
  setSharing: (isSharing: boolean) => void;
  setWholeSentence: (sentence: string | undefined) => void;
  setShowsBallots: (showsBallots: boolean) => void;
  setWantsBallots: (wantsBallots: boolean | undefined) => void;
}

/** What opening another source resets. */
export const PANEL_RESET = {
  incidentAt: undefined,
  cardId: undefined,
  logLine: undefined,
  isSharing: false,
  wantsBallots: undefined,
};

/** The viewer's choice is remembered for each of these. A simulation counts as live. */
type SourceKind = "live" | "files";

/** What this slice reads of the others. */
type Used = Pick<ScreenState, "exercise">;

export function createPanelSlice(
  storage?: PreferenceStorage,
): Slice<PanelState & PanelActions, Used> {
  // The viewer's choices are kept here too, because the browser may refuse to store them.
  const wantsOpen = {
    live: storage?.loadPanelOpen("live"),
    files: storage?.loadPanelOpen("files"),
  };
  /** Undefined until the first source is open. */
  let sourceKind: SourceKind | undefined;
  /** The replicated log needs the panel's room. */
  let isRoomNeeded = false;
  /** The panel would move the graph if it opened. */
  let movesGraph = false;
  /** The page, not the viewer, decided to open the panel, so the page may close it again. */
  let isOpenedByPage = false;
  /** The panel was closed until a node's details were shown. */
  let isOnlyForInspector = false;
  /** The page's address asked for a tab of the open source. */
  let isOpenedByLink = false;
  /** Set while the panel is put away. */
  let away: { readonly wasOpen: boolean } | undefined;

  return (set, get) => ({
    ...PANEL_RESET,
    tab: "incidents",
    panelOpen: false,
    wholeSentence: undefined,
    showsBallots: false,
    setTab(tab) {
      isOpenedByPage = false;
      isOnlyForInspector = false;
      set({ tab, panelOpen: true });
    },
    showInspector() {
      isOpenedByPage = false;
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
      isOpenedByPage = false;
      isOnlyForInspector = false;

      away &&= { wasOpen: false };
      wantsOpen[sourceKind ?? "live"] = panelOpen;
      storage?.savePanelOpen(sourceKind ?? "live", panelOpen);
      set({ panelOpen });
    },
    suggestPanel() {
      if (get().panelOpen || wantsOpen[sourceKind ?? "live"] === false) return;

      // An exercise's task is in the panel, so opening an exercise counts as asking for the panel.
      isOpenedByPage = get().exercise === undefined;
      const isHeldBack = isOpenedByPage && (isRoomNeeded || movesGraph || away !== undefined);
      if (!isHeldBack) set({ tab: "incidents", panelOpen: true });
    },
    setPanelRoom(isFree) {
      movesGraph = !isFree;
    },
    holdPanelBack(isHeld) {
      isRoomNeeded = isHeld;
      const isCardOpen = get().incidentAt !== undefined;
      if (isHeld && isOpenedByPage && !isCardOpen) set({ panelOpen: false });
    },
    setPanelAway(isAway) {
      if (isAway === (away !== undefined)) return;

      const { panelOpen, exercise } = get();
      const isAsked = isOpenedByLink || exercise !== undefined;
      const isOpen = isAway ? panelOpen && isAsked : panelOpen || away?.wasOpen === true;
      away = isAway ? { wasOpen: panelOpen } : undefined;
      set({ panelOpen: isOpen });
    },
    fitPanelTo(source) {
      const kind = source.type === "recording" ? "files" : "live";
      if (kind === sourceKind) return;

      // A link can ask for a tab before its source is open.
      isOpenedByLink = sourceKind === undefined && get().panelOpen;
      sourceKind = kind;
      isOpenedByPage = !isOpenedByLink && wantsOpen[kind] === undefined;

      const isWanted = wantsOpen[kind] ?? kind === "files";
      away &&= { wasOpen: isWanted };
      set({ panelOpen: isOpenedByLink || (isWanted && away === undefined) });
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
    setShowsBallots: (showsBallots) => set({ showsBallots }),
    setWantsBallots: (wantsBallots) => set({ wantsBallots }),
  });
}
