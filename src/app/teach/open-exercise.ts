/** Opens an exercise. Loaded on its own, because a plain simulation needs no exercises. */
import { displayText } from "../../core/base/index.ts";
import { EXERCISES, startOf } from "../../core/teach/exercises/index.ts";
import { encodeRun } from "../../core/teach/simulation/index.ts";
import { playground } from "./playground/playground-state.ts";
import { type SimulationHost, showSimulation } from "./simulation/index.ts";

/** At its beginning, or at the end of the `run` that was handed in for it. */
export function openExercise(host: SimulationHost, id: string, run: string | undefined): void {
  const exercise = EXERCISES.find((known) => known.id === id);
  if (exercise === undefined) {
    return host.view.setState({ errorMessage: `There is no exercise "${displayText(id)}".` });
  }
  host.view.setState({ lesson: undefined });
  playground.setState({ side: undefined, isCopyOfLive: false });
  showSimulation(host, { run: run ?? encodeRun(startOf(exercise)) }, id);
}
