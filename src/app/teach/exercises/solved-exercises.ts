/** The exercises that the viewer has solved, in the browser's storage. */
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import { EXERCISES } from "../../../core/teach/exercises/index.ts";
import { readStoredJson, writeStored } from "../../browser/index.ts";

/** Ids, without whatever else somebody wrote into the storage. */
const solved = createStore<readonly string[]>()(() => {
  const stored = readStoredJson("exercises");
  const ids: readonly unknown[] = Array.isArray(stored) ? stored : [];
  return EXERCISES.map(({ id }) => id).filter((id) => ids.includes(id));
});

export function useSolvedExercises(): readonly string[] {
  return useStore(solved);
}

export function markSolved(id: string): void {
  const before = solved.getState();
  if (before.includes(id)) return;
  solved.setState([...before, id], true);
  writeStored("exercises", JSON.stringify(solved.getState()));
}
