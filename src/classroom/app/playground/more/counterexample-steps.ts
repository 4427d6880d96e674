/** Gives each step of a counterexample about the same real time, however long it is in the run. */
import { speedAfter } from "#workbench/app/timeline/transport/speed-scale.ts";

const REAL_STEP_MS = 1_500;
/** How far a step plays beyond its instant, so that all events of that instant have happened. */
const AFTER_MS = 0.125;

export function speedFor(simulatedMs: number): number {
  return speedAfter(simulatedMs / REAL_STEP_MS, 0);
}

/** The first step after `now`, with its end and its speed. Undefined after the last step. */
export function nextStep(
  steps: readonly number[],
  now: number,
): { index: number; until: number; speed: number } | undefined {
  const index = steps.findIndex((at) => at > now);
  const at = steps[index];
  if (at === undefined) return undefined;
  return { index, until: at + AFTER_MS, speed: speedFor(at - (steps[index - 1] ?? 0)) };
}
