/** Opens an exercise. Loaded on its own, because a plain simulation needs no exercises. */
import { displayText } from "#viewer/core/base/index.ts";
import { EXERCISES, startOf } from "#classroom/core/exercises/index.ts";
import { encodeRun } from "#classroom/core/simulation/index.ts";
import { type SimulationHost, showSimulation } from "./simulation/index.ts";
import { startPlayground } from "./playground/playground-state.ts";

/** Opens an exercise at its beginning or, if a `run` was handed in, at the end of that run. */
export function openExercise(host: SimulationHost, id: string, run: string | undefined): void {
  const exercise = EXERCISES.find((known) => known.id === id);
  if (exercise === undefined) {
    return host.store.getState().showError(`There is no exercise "${displayText(id)}".`);
  }
  host.store.getState().setLesson(undefined);
  startPlayground();
  showSimulation(host, { run: run ?? encodeRun(startOf(exercise)) }, id);
}
