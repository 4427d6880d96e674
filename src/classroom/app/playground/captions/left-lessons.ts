/** The teacher's lessons that this tab has left for something else, so that they can be reopened. */
import * as v from "valibot";
import { useStore } from "zustand";
import { createStoredValue } from "#workbench/app/browser/index.ts";
import type { AppState, AppStore } from "#workbench/app/store/index.ts";
import { useAppStore } from "#workbench/app/ui/page/index.ts";
import { decodeRun } from "#classroom/core/simulation/index.ts";
import { simulationOf } from "../../simulation-view.ts";
import { firstUnfinished } from "../../class-share/index.ts";

const LIMIT = 10;

/** The texts of their runs. The newest comes first. */
const leftLessons = createStoredValue("lessons.left", {
  parse: (json): readonly string[] => v.parse(v.fallback(v.array(v.string()), []), json),
});

/** Keeps each lesson that is left from now on. Further calls do nothing. */
export function keepLeftLessons(store: AppStore): void {
  store.attachments.getOrCreate(watchLeaving, store);
}

/** Returns the lessons that were left, except the one that is open again. */
export function useLeftLessons(): readonly string[] {
  const all = useStore(leftLessons);
  const open = useAppStore(({ simulation }) => all.length > 0 && wordsOf(simulation?.runText));
  return all.filter((runText) => open === "" || wordsOf(runText) !== open);
}

function watchLeaving(store: AppStore): () => void {
  return store.subscribe((now, before) => {
    const isLeft = now.session?.name !== before.session?.name || !isPlayground(now);
    if (isLeft && isPlayground(before)) keep(before);
  });
}

/** The steps of a built-in lesson or a lecture have addresses of their own. */
function isPlayground({ simulation, lesson }: AppState): boolean {
  return simulation !== undefined && lesson === undefined;
}

function keep(state: AppState): void {
  const runText = simulationOf(state)?.runText;
  const words = wordsOf(runText);
  if (runText === undefined || (words === "" && firstUnfinished(state) === undefined)) return;
  leftLessons.update((all) =>
    [runText, ...all.filter((other) => wordsOf(other) !== words)].slice(0, LIMIT),
  );
}

/** Tells a lesson from others, however far it has been played. Empty for a run without captions. */
function wordsOf(runText = ""): string {
  const run = decodeRun(runText);
  return run.ok && run.value.captions ? JSON.stringify([run.value.captions, run.value.cover]) : "";
}
