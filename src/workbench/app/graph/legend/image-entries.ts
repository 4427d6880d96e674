/** Narrows the legend to what one saved image shows. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Scene } from "#viewer/core/picture/scene/index.ts";
import type { AppState } from "../../store/index.ts";
import { type LegendEntry, legendEntries } from "./legend-entries.ts";

/**
 * Returns the entries for an image. The page's row covers all steps of a replay, and lists hidden
 * kinds as a reminder; an image lists only what it shows.
 */
export function imageEntries(state: AppState, now: Instant, scene: Scene): readonly LegendEntry[] {
  const { slowMotion, hiddenKinds } = state;
  const step = slowMotion?.replay.steps[slowMotion.step];
  if (slowMotion === undefined || step === undefined) {
    return legendEntries(state, now, scene).filter((entry) => !hiddenKinds.has(entry.text));
  }

  const replay = { ...slowMotion.replay, steps: [step] };
  const votes = new Set(step.messages.map(({ vote }) => vote));

  return legendEntries(
    { ...state, slowMotion: { ...slowMotion, replay, prompt: undefined } },
    now,
    scene,
  ).filter((entry) => {
    if (entry.type === "ring") return scene.rings.size > 0;
    return entry.type !== "vote" || (entry.vote !== undefined && votes.has(entry.vote));
  });
}
