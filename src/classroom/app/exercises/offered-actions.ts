/** Which actions the page offers: all of them, unless an exercise is open. */
import { EXERCISES, allows } from "#classroom/core/exercises/index.ts";
import type { Action } from "#classroom/core/simulation/index.ts";
import { useAppStore } from "#workbench/app/ui/page/index.ts";

export type IsOffered = (type: Action["type"]) => boolean;

/**
 * Returns a test for whether an action is offered. Every exercise allows the basic actions, so
 * their controls can skip the test.
 */
export function useIsOffered(): IsOffered {
  const exercise = useAppStore((state) => EXERCISES.find(({ id }) => id === state.exercise));
  return (type) => exercise === undefined || allows(exercise, type);
}
