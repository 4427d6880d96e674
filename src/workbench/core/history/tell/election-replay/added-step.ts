/** Adds a step that no draft makes to a finished replay. */
import type { ElectionReplay, ReplayStep } from "./replay.ts";

/** Puts `step` before the single steps of the folded step `place`, which `told` replaces. */
export function withStepBefore(
  replay: ElectionReplay,
  place: number,
  step: ReplayStep,
  told: readonly ReplayStep[],
): ElectionReplay {
  const { steps, folded, sections } = replay;
  const index = steps.findIndex((each) => each === folded[place]?.parts?.[0]);

  return {
    ...replay,
    steps: steps.toSpliced(index, 0, step),
    folded: folded.toSpliced(place, 1, ...told),
    sections: sections.map((each) => ({
      ...each,
      first: each.first + Number(each.first >= Math.max(1, index)),
    })),
  };
}
