/** The exercises that the user has solved, in the browser's storage. */
import { useStore } from "zustand";
import { EXERCISES } from "../../core/exercises/index.ts";
import { createStoredValue } from "../../../app/browser/index.ts";

const solvedExercises = createStoredValue("exercises", { parse: parseSolved });

/** Returns the ids of the solved exercises. */
export function useSolvedExercises(): readonly string[] {
  return useStore(solvedExercises);
}

export function markSolved(id: string): void {
  solvedExercises.update((solved) => (solved.includes(id) ? solved : [...solved, id]));
}

/** Stored values that aren't a known id are ignored. */
function parseSolved(json: unknown): readonly string[] {
  const ids: readonly unknown[] = Array.isArray(json) ? json : [];
  return EXERCISES.map(({ id }) => id).filter((id) => ids.includes(id));
}
