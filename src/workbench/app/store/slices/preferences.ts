/** The viewer's choices that hold for every source and are remembered between visits. */
import type { Slice } from "./slice.ts";

export type Theme = "system" | "light" | "dark";
/** How instants are written: as local time, as UTC, or as time since the source began. */
export type TimeFormat = "local" | "utc" | "elapsed";

export const RECENT_LIMIT = 8;
type Recent = readonly string[];

export interface PreferenceStorage {
  loadTheme(): Theme;
  saveTheme(theme: Theme): void;
  loadTimeFormat(): TimeFormat;
  saveTimeFormat(format: TimeFormat): void;
  /** Whether the viewer left the panel open for this kind of source; undefined if never chosen. */
  loadPanelOpen(kind: "live" | "files"): boolean | undefined;
  savePanelOpen(kind: "live" | "files", isOpen: boolean): void;
  loadTimelineFolded(): boolean | undefined;
  saveTimelineFolded(isFolded: boolean): void;
  loadPlotsShown(): boolean;
  savePlotsShown(areShown: boolean): void;
  /** All tabs share this list. */
  readonly recent: {
    read(): Recent;
    update(change: (recent: Recent) => Recent): void;
    subscribe(listener: (recent: Recent) => void): unknown;
  };
}

export interface PreferencesState {
  readonly theme: Theme;
  readonly timeFormat: TimeFormat;
  /** Whether the timeline is folded; undefined until the viewer has chosen. */
  readonly isTimelineFolded: boolean | undefined;
  readonly showsPlots: boolean;
  /** Exporters opened before, newest first. */
  readonly recent: Recent;
}

export interface PreferencesActions {
  setTheme: (theme: Theme) => void;
  /** Applies the theme of a surrounding page, without saving it. */
  inheritTheme: (theme: Theme) => void;
  setTimeFormat: (format: TimeFormat) => void;
  setTimelineFolded: (isFolded: boolean) => void;
  togglePlots: () => void;
  addRecent: (url: string) => void;
  forgetRecent: (url: string) => void;
}

export function createPreferencesSlice(
  storage?: PreferenceStorage,
): Slice<PreferencesState & PreferencesActions> {
  return (set, get) => {
    storage?.recent.subscribe((recent) => set({ recent }));
    const changeRecent = (change: (recent: Recent) => Recent): void =>
      storage === undefined ? set({ recent: change(get().recent) }) : storage.recent.update(change);

    return {
      theme: storage?.loadTheme() ?? "system",
      timeFormat: storage?.loadTimeFormat() ?? "local",
      isTimelineFolded: storage?.loadTimelineFolded(),
      showsPlots: storage?.loadPlotsShown() ?? false,
      recent: storage?.recent.read() ?? [],
      setTheme(theme) {
        set({ theme });
        storage?.saveTheme(theme);
      },
      inheritTheme: (theme) => set({ theme }),
      setTimeFormat(timeFormat) {
        set({ timeFormat });
        storage?.saveTimeFormat(timeFormat);
      },
      setTimelineFolded(isTimelineFolded) {
        set({ isTimelineFolded });
        storage?.saveTimelineFolded(isTimelineFolded);
      },
      togglePlots() {
        set({ showsPlots: !get().showsPlots });
        storage?.savePlotsShown(get().showsPlots);
      },
      addRecent: (url) =>
        changeRecent((recent) => [...new Set([url, ...recent])].slice(0, RECENT_LIMIT)),
      forgetRecent: (url) => changeRecent((recent) => recent.filter((other) => other !== url)),
    };
  };
}
