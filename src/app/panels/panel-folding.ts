/** When the side panel is unfolded: for files but not live, unless the viewer chose otherwise. */
import type { Preferences } from "../browser/index.ts";
import type { Actions, AppStore } from "../store/index.ts";

export function createPanelActions(view: AppStore, preferences: Preferences) {
  // Kept here too, because the browser may refuse to store them.
  const chosen = {
    live: preferences.loadPanelOpen("live"),
    files: preferences.loadPanelOpen("files"),
  };
  let kind: keyof typeof chosen | undefined;
  view.subscribe(({ session, panelOpen }) => {
    const next = session?.name.type === "recording" ? "files" : "live";
    if (session === undefined || next === kind) return;
    // A link can ask for a tab before its source is open.
    const isRequested = kind === undefined && panelOpen;
    kind = next;
    view.setState({ panelOpen: isRequested || (chosen[kind] ?? kind === "files") });
  });
  return {
    setTab: (tab) => view.setState({ tab, panelOpen: true }),
    setPanelOpen(panelOpen) {
      chosen[kind ?? "live"] = panelOpen;
      preferences.savePanelOpen(kind ?? "live", panelOpen);
      view.setState({ panelOpen });
    },
    suggestPanel() {
      if (view.getState().panelOpen || chosen[kind ?? "live"] === false) return;
      view.setState({ tab: "incidents", panelOpen: true });
    },
  } satisfies Partial<Actions>;
}
