/** Notes the caption in view and the chosen answers, so that a reload or Back returns to them. */
import * as v from "valibot";
import { readNote, writeNote } from "../../../../app/browser/index.ts";
import type { AppStore } from "../../../../app/store/index.ts";
import { controlsOf, simulationOf } from "../../simulation-view.ts";
import { instantOf } from "../../simulation/index.ts";
import { restoreChoices, stopOf, useCaptionState } from "./caption-state.ts";

const PLACE = v.object({
  /** The times of all captions, which tell the run from others. */
  times: v.string(),
  at: v.number(),
  chosen: v.record(v.string(), v.number()),
});

/** Returns to the noted place in the open run, and notes its changes until the result is called. */
export function keepCaptionPlace(store: AppStore): () => void {
  const name = store.getState().session?.name;
  let hasReturned = false;

  const follow = (): void => {
    const state = store.getState();
    const captions = simulationOf(state)?.script.captions ?? [];
    if (state.session?.name !== name || captions.length === 0) return;

    const times = captions.map(({ at }) => at).join();
    if (hasReturned) {
      const at = stopOf(state)?.caption.at;
      const { chosen } = useCaptionState.getState();
      if (at !== undefined) writeNote("caption", { times, at, chosen });
      return;
    }

    hasReturned = true;
    const { success, output: place } = v.safeParse(PLACE, readNote("caption"));
    if (!success || place.times !== times) return;
    restoreChoices(place.chosen);
    // Wait until the player has finished publishing this state.
    queueMicrotask(() => controlsOf(state.session)?.seek(instantOf(place.at)));
  };

  const stops = [store.subscribe(follow), useCaptionState.subscribe(follow)];
  follow();
  return () => {
    for (const stop of stops) stop();
  };
}
