/** Undo, for its key and all its buttons. */
import { decodeRun } from "#classroom/core/simulation/index.ts";
import type { AppState, AppStore } from "#workbench/app/store/index.ts";
import { controlsOf, simulationOf } from "../simulation-view.ts";
import { captionLossOf, undoLoss } from "./captions/caption-loss.ts";
import { isSameRun } from "./is-same-run.ts";
import { endOfSetup } from "./open-playground.ts";
import { playground } from "./playground-state.ts";

/**
 * Takes back the user's last action, and brings back the captions that it removed. The actions
 * that set up the playground, an exercise or a lesson's step stay.
 */
export function undo(store: AppStore): void {
  const state = store.getState();
  const simulation = simulationOf(state);
  if (simulation === undefined) return;

  const loss = captionLossOf(store).getState();
  const hasActedSince = simulation.script.actionCount > (loss?.actionCount ?? Infinity);
  if (loss !== undefined && !hasActedSince) return undoLoss(store);

  const from = isAsInLesson(state) ? Infinity : endOfSetup(simulation.runText, state.exercise);
  controlsOf(state.session)?.undo(from);
}

/** Whether the run continues a lesson's step, and has no action of the user's. */
function isAsInLesson(state: AppState): boolean {
  const { continues } = playground.getState();
  const simulation = simulationOf(state);
  if (simulation === undefined || continues === undefined) return false;

  const step = decodeRun(continues.runText);
  if (!step.ok || continues.name !== state.session?.name) return false;
  const hasMoreActions = simulation.script.actionCount > step.value.actions.length;
  return !hasMoreActions && isSameRun(step.value, simulation.runText);
}
