/** Undo, for its key and all its buttons. */
import { type Run, decodeRun } from "#classroom/core/simulation/index.ts";
import type { AppState, AppStore } from "#workbench/app/store/index.ts";
import { type SimulationControls, controlsOf, simulationOf } from "../simulation-view.ts";
import { undoLoss } from "./captions/caption-loss.ts";
import { isSameRun } from "./is-same-run.ts";
import { endOfSetup } from "./open-playground.ts";
import { playground } from "./playground-state.ts";

/** How many presses wait for the simulator. Each must see what the one before has done. */
const waiting = new WeakMap<SimulationControls, number>();

/**
 * Takes back the user's last action or removal of captions. The actions that set up the playground,
 * an exercise or a lesson's step stay.
 */
export function undo(store: AppStore): void {
  const controls = controlsOf(store.getState().session);
  if (controls === undefined) return;

  const count = (change: number): number => {
    const presses = (waiting.get(controls) ?? 0) + change;
    waiting.set(controls, presses);
    return presses;
  };

  const undoNext = (run: Run): void => {
    if (!undoLoss(store, run)) undoAction(store.getState());
    if (count(-1) > 0) controls.requestRun(undoNext);
  };

  if (count(1) === 1) controls.requestRun(undoNext);
}

function undoAction(state: AppState): void {
  const runText = simulationOf(state)?.runText;
  const from = isAsInLesson(state) ? Infinity : endOfSetup(runText, state.exercise);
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
