/** Which source is open, or about to be opened. */
import type { Violation } from "#workbench/core/history/detect/violation.ts";
import type { Session } from "../session.ts";
import type { SimulationPlayback } from "../simulation-view.ts";
import { CLUSTER_RESET } from "./cluster.ts";
import { FEED_RESET } from "./feed.ts";
import { NOTICES_RESET } from "./notices.ts";
import { PANEL_RESET, type PanelActions } from "./panel.ts";
import { PLAYBACK_RESET } from "./playback.ts";
import { SCREEN_RESET } from "./screen.ts";
import { SELECTION_RESET } from "./selection.ts";
import type { Slice } from "./slice.ts";

export interface LoadingState {
  readonly title: string;
  readonly loadedBytes: number;
  readonly totalBytes: number | undefined;
  /** Whether enough has arrived for the page to show it. */
  readonly hasFirstPart: boolean;
  /** Stops loading; what has arrived can be played. */
  stop(): void;
}

export interface SourceState {
  readonly session: Session | undefined;
  /** The exporter that has taken over from the one that was opened. Read it with `watchedUrl`. */
  readonly takeoverUrl: string | undefined;
  /** Opens the same exporter or files again, for the browser's Back button. */
  readonly reopen: (() => unknown) | undefined;
  readonly simulation: SimulationPlayback | undefined;
  /** Whether the playhead has jumped to the first finding. It does so only once for each source. */
  readonly hasShownFirstFinding: boolean;
  /** An exporter or recording that another site linked to, until the viewer approves it. */
  readonly urlToConfirm: string | undefined;
  readonly loading: LoadingState | undefined;
}

export interface SourceActions {
  /** Shows a new source, or the open one with another playhead. */
  showSession: (session: Session) => void;
  /** Resets, in one update, the part of every slice that belongs to the open source. */
  clearSession: () => void;
  setTakeoverUrl: (url: string | undefined) => void;
  setReopen: (reopen: () => unknown) => void;
  publishSimulation: (simulation: SimulationPlayback) => void;
  showBrokenRules: (brokenRules: readonly Violation[]) => void;
  markFirstFindingShown: () => void;
  askToConfirm: (url: string) => void;
  closeConfirmation: () => void;
  showLoading: (loading: LoadingState) => void;
  endLoading: () => void;
}

const SOURCE_RESET: Omit<SourceState, "loading"> = {
  session: undefined,
  takeoverUrl: undefined,
  reopen: undefined,
  simulation: undefined,
  hasShownFirstFinding: false,
  urlToConfirm: undefined,
};

/** `clearSession` also resets other slices, with values that they supply. */
type Used = Pick<PanelActions, "fitPanelTo">;

export const createSourceSlice: Slice<SourceState & SourceActions, Used> = (set, get) => ({
  ...SOURCE_RESET,
  loading: undefined,
  showSession(session) {
    get().fitPanelTo(session.name);
    set({ session });
  },
  clearSession: () =>
    set({
      ...SOURCE_RESET,
      ...CLUSTER_RESET,
      ...PLAYBACK_RESET,
      ...SELECTION_RESET,
      ...PANEL_RESET,
      ...FEED_RESET,
      ...SCREEN_RESET,
      ...NOTICES_RESET,
    }),
  setTakeoverUrl: (takeoverUrl) => set({ takeoverUrl }),
  setReopen: (reopen) => set({ reopen }),
  publishSimulation: (simulation) => set({ simulation }),
  showBrokenRules: (brokenRules) =>
    set(({ session }) => ({ session: session && { ...session, brokenRules } })),
  markFirstFindingShown: () => set({ hasShownFirstFinding: true }),
  askToConfirm: (urlToConfirm) => set({ urlToConfirm }),
  closeConfirmation: () => set({ urlToConfirm: undefined }),
  showLoading: (loading) => set({ loading }),
  endLoading: () => set({ loading: undefined }),
});
