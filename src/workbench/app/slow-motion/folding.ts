/**
 * Folds and unfolds the steps of an election's replay. A folded step stands for several single
 * steps, its `parts`. Links name the single steps, so a link works however the replay is folded.
 */
import type { Replay, ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import type { SlowMotion } from "../store/index.ts";

type Place = Pick<SlowMotion, "replay" | "step">;

export function singlesOf(steps: readonly ReplayStep[]): readonly ReplayStep[] {
  return steps.flatMap((step) => step.parts ?? step);
}

/**
 * The index that the step in view has once all steps are unfolded. It is undefined for a step that
 * shows an inferred cause, because no single step lies behind that.
 */
export function unfoldedStepIndex({ replay: { steps }, step }: Place): number | undefined {
  return steps[step]?.parts?.length === 0 ? undefined : singlesOf(steps.slice(0, step)).length;
}

/**
 * Folds a replay, and returns it with the position of the single step `index`. The group that
 * contains this step is left unfolded, unless `isUnfolded` is false and links name the group by that
 * step. They name it by its first step, not counting a timeout. Older ones name a group that begins
 * with answers by the candidacy after those.
 */
export function foldAround(replay: Replay, index: number | undefined, isUnfolded = false): Place {
  if (replay.type !== "election") return { replay, step: index ?? 0 };
  const { folded } = replay;
  const singles = singlesOf(folded);
  const single = singles[Math.min(index ?? -1, singles.length - 1)];

  const place = Math.max(
    0,
    folded.findIndex((step) => single && singlesOf([step]).includes(single)),
  );

  const { parts = [] } = folded[place] ?? {};
  const within = single ? parts.indexOf(single) : -1;
  const isCandidacy = single?.changes[0]?.status === "candidate";
  const isInside = parts
    .slice(0, Math.max(0, within))
    .some(({ timedOut, kind }) => !timedOut && !(isCandidacy && kind === "answer"));
  return isInside || (within >= 0 && isUnfolded)
    ? { replay: { ...replay, steps: folded.toSpliced(place, 1, ...parts) }, step: place + within }
    : { replay: { ...replay, steps: folded }, step: place };
}

/** Whether the step in view stands for several, or is one of several that were unfolded. */
export function foldingOf({ replay, step }: Place): "folded" | "unfolded" | undefined {
  const shown = replay.steps[step];
  if (replay.type !== "election" || shown === undefined) return undefined;
  if (!replay.folded.includes(shown)) return "unfolded";
  return (shown.parts?.length ?? 0) > 1 ? "folded" : undefined;
}

/** Unfolds the step in view, or folds the one that it is a part of. */
export function toggleFolding(place: Place): Place {
  const { replay, step } = place;
  const shown = replay.steps[step];
  if (replay.type !== "election" || shown === undefined) return place;
  const whole = replay.folded.findIndex(({ parts }) => parts?.includes(shown));
  return whole < 0
    ? foldAround(replay, unfoldedStepIndex(place), true)
    : { replay: { ...replay, steps: replay.folded }, step: whole };
}
