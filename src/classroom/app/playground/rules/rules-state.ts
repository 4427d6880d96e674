/** The decision that the panel of rules shows, and the moves to the one before and after it. */
import { create } from "zustand";
import type { AppState, AppStore } from "#workbench/app/store/index.ts";
import type { PageContextValue } from "#workbench/app/ui/page/index.ts";
import type { Microseconds } from "#classroom/core/simulation/index.ts";
import {
  type DecisionPlace,
  type DecisionQuery,
  type NearDecisions,
  controlsOf,
  simulationOf,
} from "../../simulation-view.ts";
import { instantOf, simulatedTimeOf } from "../../simulation/index.ts";
import { useCaptionState } from "../captions/caption-state.ts";

interface RulesState {
  /** The decisions around the instant `at`. Undefined while the run plays or the panel is closed. */
  readonly near?: (NearDecisions & { readonly at: Microseconds }) | undefined;
  /** Where the user last went. It chooses among the decisions of one instant. */
  readonly cursor?: DecisionPlace | undefined;
}

export const useRules = create<RulesState>()(() => ({}));

/**
 * Keeps `near` up to date until the returned function is called. It asks the engine one question at
 * a time, so that dragging the timeline builds no queue.
 */
export function followDecisions(store: AppStore): () => void {
  let isOpen = true;
  let isBusy = false;

  /** Counts the states in view. An action or a single step changes the state, but not the time. */
  let version = 0;
  let askedKey = "";

  const update = (): void => {
    const state = store.getState();
    const query = queryOf(state);
    const key = JSON.stringify(query ? [query, version] : []);
    if (isBusy || key === askedKey) return;

    askedKey = key;
    if (query === undefined) return useRules.setState({ near: undefined });

    isBusy = true;
    controlsOf(state.session)?.findDecisions(query, (near) => {
      isBusy = false;
      if (isOpen) useRules.setState({ near: { ...near, at: query.at } });
    });
  };

  const stopStore = store.subscribe((now, before) => {
    const shown = simulationOf(now);
    const earlier = simulationOf(before);

    // The engine of a closed run never answers.
    if (now.session?.name !== before.session?.name) isBusy = false;
    if (shown?.state !== earlier?.state) version++;

    // An action adds its decision to this instant, and that is the one to show.
    if (shown?.state.at === earlier?.state.at && shown?.runText !== earlier?.runText) {
      useRules.setState({ cursor: undefined });
    }

    update();
  });

  const stopRules = useRules.subscribe(update);
  update();

  return () => {
    isOpen = false;
    stopStore();
    stopRules();
    useRules.setState({ near: undefined, cursor: undefined });
  };
}

function queryOf(state: AppState): DecisionQuery | undefined {
  const simulation = simulationOf(state);
  if (simulation === undefined || simulation.playing) return undefined;
  const at = simulatedTimeOf(simulation.state.at);
  const { cursor } = useRules.getState();
  return { at, place: cursor?.at === at ? cursor.place : undefined, uuid: state.selected };
}

/** The instant of the first unanswered question after the instant in view, and up to `until`. */
export function questionBefore(state: AppState, until = Infinity): Microseconds | undefined {
  const simulation = simulationOf(state);
  if (simulation === undefined) return undefined;
  const now = simulatedTimeOf(simulation.state.at);
  const { answered } = useCaptionState.getState();
  return simulation.script.captions.find(
    ({ at, question }) => question !== undefined && at > now && at <= until && at !== answered?.at,
  )?.at;
}

export function stepDecision(page: PageContextValue, way: "previous" | "next"): void {
  const { near } = useRules.getState();
  if (near !== undefined && (way === "next" || near.previous !== undefined)) {
    goToDecision(page, near[way]);
  }
}

/** Moves the run to a decision, but no further than the next question, which it might answer. */
export function goToDecision({ store, actions }: PageContextValue, target?: DecisionPlace): void {
  const state = store.getState();
  const { session, simulation } = state;
  const time = questionBefore(state, target?.at) ?? target?.at;
  if (time === undefined || session === undefined || simulation === undefined) return;

  const at = instantOf(time);
  // The page can replay only the past that it has been sent. Elsewhere the engine must go itself.
  if (at >= simulation.completeFrom && at < session.liveTime()) {
    actions.seek(at);
  } else {
    controlsOf(session)?.seek(at);
  }

  useRules.setState({ cursor: target });
}
