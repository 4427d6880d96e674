/** Connects the graph to the page's store. */
import type { Instant, NodePosition } from "#viewer/core/base/index.ts";
import { readAddress } from "../browser/index.ts";
import {
  type Actions,
  type AppState,
  type AppStore,
  type Session,
  type SourceName,
  hasSelection,
} from "../store/index.ts";
import { nextPartitionAt } from "../store/partition-in-view.ts";
import { SessionPicture } from "./session-picture.ts";
import type { GraphModel, GraphSelection, Stage } from "#viewer/app/graph/index.ts";

interface ModelDeps {
  readonly store: AppStore;
  readonly actions: Actions;
  /** Flushes the messages received since the last frame from the inbox to the store. */
  publishArrivals(): void;
  onArrival(listener: () => void): () => void;
  onMounted(stage: Stage): void;
  loadPositions(name: SourceName): ReadonlyMap<string, NodePosition>;
  savePositions(name: SourceName, places: ReadonlyMap<string, NodePosition>): void;
}

export function createGraphModel(deps: ModelDeps): GraphModel {
  const { store, actions } = deps;
  let picture: SessionPicture | undefined;
  /** The playhead's instant in the last frame. */
  let drawnAt: Instant | undefined;
  /** A frame is putting new messages into the store. It also draws them. */
  let isPublishing = false;

  const needsFrame = (state: AppState, before: AppState): boolean =>
    !isPublishing &&
    (changesPicture(state, before, drawnAt) || picture?.haveProblemsChanged(state) === true);

  return {
    session: () => store.getState().session,
    show(mayWait, session: Session) {
      if (picture?.session !== session) {
        picture = new SessionPicture(session, () => readAddress().waitsForClicker);
      }
      drawnAt = session.playheadTime();
      return picture.show(store.getState(), mayWait);
    },
    subscribe(redraw, stage) {
      deps.onMounted(stage);
      const stopArrivals = deps.onArrival(() => {
        if (store.getState().session?.isPaused?.() !== true) redraw();
      });
      const stopStore = store.subscribe((state, before) => {
        // A seek pauses, if only for an instant.
        if (state.time?.playing === false) picture?.interrupt();
        if (needsFrame(state, before)) redraw();
      });

      return () => {
        stopArrivals();
        stopStore();
        picture = undefined;
      };
    },
    selection: createSelection(deps),
    beginFrame() {
      isPublishing = true;
      try {
        deps.publishArrivals();
      } finally {
        isPublishing = false;
      }
    },
    endFrame: (shown) => actions.publishDrawn(shown?.held, shown?.partition),
    interrupt: () => picture?.interrupt(),
    nextChangeAt: () => nextPartitionAt(store.getState()),
    theme: () => store.getState().theme,
    get isEmbedded() {
      return readAddress().isEmbedded;
    },
    loadPositions: ({ name }: Session) => deps.loadPositions(name),
    savePositions: ({ name }: Session, positions) => deps.savePositions(name, positions),
  };
}

function createSelection({ store, actions }: ModelDeps): GraphSelection {
  return {
    selected: () => store.getState().selected,
    select: (uuid) => actions.select(uuid),
    clickBesideNodes: (ends) => actions.clickBesideNodes(ends && { ends, isOneWay: false }),
    leaveInspector: () => actions.leaveInspector(),
    // Only the links of a demo's present can be selected.
    offersLinks(gesture) {
      const state = store.getState();
      if (gesture === "hover" && hasSelection(state)) return false;
      return state.demo !== undefined && !state.time && !state.slowMotion;
    },
    // In a demo the click aims the buttons, and the panel would take the place of the log.
    inspectsOnClick: () => store.getState().demo === undefined || store.getState().panelOpen,
    inspect(by) {
      const { selected, stageOnly, slowMotion, isSharing } = store.getState();
      const hasPanel = !stageOnly && slowMotion === undefined && !isSharing;
      if (by === "key" || (selected !== undefined && hasPanel)) actions.showInspector();
    },
  };
}

/** The fields of the store that affect the graph. */
const DRAWN_FIELDS = [
  "session",
  "cluster",
  "slowMotion",
  "simulation",
  "demo",
  "greyed",
  "isLastKnown",
  "selected",
  "selectedLink",
  "hiddenKinds",
  "theme",
  "stageOnly",
  "showsBallots",
] as const satisfies readonly (keyof AppState)[];

/** Whether a store update changes the picture. `drawnAt` is the instant that was last drawn. */
function changesPicture(state: AppState, before: AppState, drawnAt: Instant | undefined): boolean {
  return (
    DRAWN_FIELDS.some((key) => state[key] !== before[key]) ||
    state.time?.playing !== before.time?.playing ||
    // The playhead was moved.
    (state.time !== undefined && state.session?.playheadTime() !== drawnAt)
  );
}
