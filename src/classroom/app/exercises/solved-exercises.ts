/** The exercises that the user has solved, and their solutions, in the browser's storage. */
import * as v from "valibot";
import { useStore } from "zustand";
import { EXERCISES } from "#classroom/core/exercises/index.ts";
import { createStoredValue } from "#workbench/app/browser/index.ts";

const solvedExercises = createStoredValue("exercises", { parse: parseSolved });

/** The text of a run for each exercise's id. Earlier releases kept none. */
type Solutions = Readonly<Record<string, string>>;

const solutions = createStoredValue("solutions", {
  parse: (json): Solutions => v.parse(v.fallback(v.record(v.string(), v.string()), {}), json),
});

export function useSolutions(): Solutions {
  return useStore(solutions);
}

export function keepSolution(id: string, runText: string): void {
  solutions.update((all) => ({ ...all, [id]: runText }));
}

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
