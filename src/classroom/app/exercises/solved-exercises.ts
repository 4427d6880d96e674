/** The exercises that the user has solved, in the browser's storage. */
import { create } from "zustand";
import { EXERCISES } from "../../core/exercises/index.ts";
import { readStoredJson, writeStored } from "../../../app/browser/index.ts";

/** The ids of the solved exercises. Stored values that aren't a known id are ignored. */
export const useSolvedExercises = create<readonly string[]>()(() => {
  const stored = readStoredJson("exercises");
  const ids: readonly unknown[] = Array.isArray(stored) ? stored : [];
  return EXERCISES.map(({ id }) => id).filter((id) => ids.includes(id));
});

export function markSolved(id: string): void {
  const before = useSolvedExercises.getState();
  if (before.includes(id)) return;
  useSolvedExercises.setState([...before, id], true);
  writeStored("exercises", JSON.stringify(useSolvedExercises.getState()));
}
