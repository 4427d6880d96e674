/** Actions that change only the view: selection, filters, theme, panels. */
import type { Preferences } from "../browser/index.ts";
import { createPanelActions } from "../panels/panel-folding.ts";
import type { Actions, AppStore } from "../store/index.ts";

export function viewActionsOf(view: AppStore, preferences: Preferences) {
  return {
    forget(recent) {
      const left = view.getState().recent.filter((item) => item !== recent);
      view.setState({ recent: left });
      preferences.saveRecent(left);
    },
    select: (selected) => view.setState({ selected }),
    toggleKind(kind) {
      const hiddenKinds = new Set(view.getState().hiddenKinds);
      if (!hiddenKinds.delete(kind)) hiddenKinds.add(kind);
      view.setState({ hiddenKinds });
    },
    onlyKind(kind) {
      const { session, hiddenKinds } = view.getState();
      const kinds = session?.eventLog.kinds;
      if (kinds === undefined) return;
      const all = Array.from({ length: kinds.size }, (_, id) => kinds.textOf(id));
      const others = all.filter((other) => other !== kind);
      const isOnly = !hiddenKinds.has(kind) && others.every((other) => hiddenKinds.has(other));
      view.setState({ hiddenKinds: new Set(isOnly ? [] : others) });
    },
    setLesson: (lesson) => view.setState({ lesson }),
    setListingLessons: (isListingLessons) => view.setState({ isListingLessons }),
    setTheme(theme) {
      view.setState({ theme });
      preferences.saveTheme(theme);
    },
    setTimeFormat(timeFormat) {
      view.setState({ timeFormat });
      preferences.saveTimeFormat(timeFormat);
    },
    ...createPanelActions(view, preferences),
    openIncident(incidentAt) {
      if (incidentAt === undefined) view.setState({ incidentAt });
      else view.setState({ incidentAt, tab: "incidents", panelOpen: true, isSharing: false });
    },
    showStep(step) {
      const { slowMotion } = view.getState();
      if (slowMotion?.replay.steps[step] === undefined) return;
      view.setState({ slowMotion: { ...slowMotion, step, isPlaying: false } });
    },
    setSharing: (isSharing) => view.setState({ isSharing }),
    setOperatorView: (isOperatorView) => view.setState({ isOperatorView }),
    setStageOnly: (stageOnly) => view.setState({ stageOnly }),
    dismissComplaint: () => view.setState({ errorMessage: undefined }),
  } satisfies Partial<Actions>;
}
