/** What a screen reader is told of the present. In slow motion it gets only the step, and alarms. */
import type { AppState } from "./app-store.ts";
import { allProblems } from "./problems.ts";

export function spokenNews({ announcement, slowMotion }: AppState): string {
  return slowMotion ? "" : announcement;
}

/** The cluster's state is announced only once the source has had problems to report. */
export function speaksOfState(state: AppState): boolean {
  return state.slowMotion === undefined && allProblems(state).length > 0;
}
