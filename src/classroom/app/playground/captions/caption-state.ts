/** The caption that is being edited, the user's answers, and the caption in view. */
import { create } from "zustand";
import type { Caption, Microseconds } from "#classroom/core/simulation/index.ts";
import { useAppStore } from "#workbench/app/ui/page/index.ts";
import { isProjected } from "#workbench/app/ui/projector.ts";
import type { AppState } from "#workbench/app/store/index.ts";
import { isStudentsView, simulationOf } from "../../simulation-view.ts";
import { simulatedTimeOf } from "../../simulation/index.ts";
import { usePlayground } from "../playground-state.ts";
import { type Answered, type CaptionStop, captionToEdit, stopAt } from "./caption-stops.ts";

interface CaptionState {
  /** The instant of the caption that the editor shows. */
  readonly editedAt: Microseconds;
  readonly answered: Answered | undefined;
  /** The user's choices, by the instant of the question. */
  readonly chosen: Readonly<Record<Microseconds, number>>;
  /** The instant of the question that the user has put aside, to act instead. */
  readonly triedAt: Microseconds | undefined;
}

export const useCaptionState = create<CaptionState>()(() => ({
  editedAt: 0,
  answered: undefined,
  chosen: {},
  triedAt: undefined,
}));

export function startEditing(editedAt: Microseconds): void {
  useCaptionState.setState({ editedAt });
}

export function saveChoice(at: Microseconds, choice: number): void {
  useCaptionState.setState(({ chosen }) => ({ chosen: { ...chosen, [at]: choice } }));
}

export function markAnswered(answered: Answered): void {
  useCaptionState.setState({ answered });
}

export function putQuestionAside(triedAt: Microseconds): void {
  useCaptionState.setState({ triedAt });
}

export function reopenQuestion(): void {
  useCaptionState.setState({ answered: undefined, triedAt: undefined });
}

export function restoreChoices(chosen: CaptionState["chosen"]): void {
  useCaptionState.setState({ chosen });
}

export function resetCaptions(): void {
  useCaptionState.setState(useCaptionState.getInitialState());
}

export function stopOf(
  appState: AppState,
  state = useCaptionState.getState(),
): CaptionStop | undefined {
  const simulation = simulationOf(appState);
  const stop =
    simulation && stopAt(simulation.script, simulatedTimeOf(simulation.state.at), state.answered);
  return stop && stop.caption.at === state.triedAt ? { ...stop, state: "reading" } : stop;
}

/**
 * Whether the question in view waits for a student's choice, before which no answer is shown. A
 * projector and the operator's view never wait, because a presenter's clicker can't choose.
 */
export function mustChoose(appState: AppState, state = useCaptionState.getState()): boolean {
  const stop = stopOf(appState, state);
  const isOpen = stop?.state === "asking" && state.chosen[stop.caption.at] === undefined;
  return isOpen && isStudentsView(appState) && !appState.isOperatorView && !isProjected();
}

/** The title that the teacher gave the run, or "" if there is none. */
export function lessonTitleOf(state: AppState): string {
  return simulationOf(state)?.script.cover?.title ?? "";
}

/** The caption that the editor would open; undefined where it would add one. */
export function editableOf(
  appState: AppState,
  state = useCaptionState.getState(),
): Caption | undefined {
  const simulation = simulationOf(appState);
  if (simulation === undefined) return undefined;
  return captionToEdit(
    simulation.script,
    simulatedTimeOf(simulation.state.at),
    stopOf(appState, state),
  );
}

/**
 * Selects from the caption in view, and renders again only when the result changes. The question of
 * a caption that is being edited is not asked.
 */
export function useCaptionStop<T>(select: (stop: CaptionStop | undefined) => T): T {
  const state = useCaptionState();
  const isEditing = usePlayground(({ side }) => side === "caption");
  const shown = isEditing ? { ...state, triedAt: state.editedAt } : state;
  return useAppStore((appState) => select(stopOf(appState, shown)));
}
