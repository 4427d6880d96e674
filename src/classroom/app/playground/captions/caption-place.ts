/** Notes the caption in view, its verdict and the choices, so that a reload or Back returns to them. */
import * as v from "valibot";
import { readNote, writeNote } from "#workbench/app/browser/index.ts";
import type { AppStore } from "#workbench/app/store/index.ts";
import { controlsOf, simulationOf } from "../../simulation-view.ts";
import { instantOf } from "../../simulation/index.ts";
import { markAnswered, restoreChoices, stopOf, useCaptionState } from "./caption-state.ts";
import { endOfAnswer } from "./caption-stops.ts";

const PLACE = v.object({
  /** The times of all captions, which tell the run from others. */
  times: v.string(),
  at: v.number(),
  /** Whether the choice at that caption has got its verdict. */
  isChecked: v.optional(v.boolean(), false),
  chosen: v.record(v.string(), v.number()),
});

/** Returns to the noted place in the open run, and notes its changes until the result is called. */
export function keepCaptionPlace(store: AppStore): () => void {
  const name = store.getState().session?.name;
  let hasReturned = false;

  const follow = (): void => {
    const state = store.getState();
    const script = simulationOf(state)?.script;
    if (state.session?.name !== name || script?.captions[0] === undefined) return;

    const times = script.captions.map(({ at }) => at).join();
    if (hasReturned) {
      const stop = stopOf(state);
      const { chosen } = useCaptionState.getState();
      if (stop === undefined) return;

      const { at } = stop.caption;
      const isChecked = stop.state === "answered" && at in chosen;
      writeNote("caption", { times, at, isChecked, chosen });
      return;
    }

    hasReturned = true;
    const { success, output: place } = v.safeParse(PLACE, readNote("caption"));
    if (!success || place.times !== times) return;
    const { at, isChecked, chosen } = place;
    restoreChoices(chosen);
    if (isChecked) markAnswered({ at, lastActionAt: script.lastActionAt });

    const to = isChecked ? endOfAnswer(script, at) : at;
    // Wait until the player has finished publishing this state.
    queueMicrotask(() => controlsOf(state.session)?.seek(instantOf(to)));
  };

  const stops = [store.subscribe(follow), useCaptionState.subscribe(follow)];
  follow();
  return () => {
    for (const stop of stops) stop();
  };
}
