/**
 * A *beat* is a folded step that has yet to get its parts: one idea, one actor, and one fan of
 * arrows. It is made from a few single steps, and later takes all up to the next beat as its parts.
 */
import type { StepDraft } from "./causal-order.ts";
import type { ReplayStep } from "./replay.ts";

export interface Single {
  readonly draft: StepDraft;
  readonly step: ReplayStep;
  /** Its place among the election's single steps. */
  readonly index: number;
}

export interface Beat {
  /** The single step at which it begins, and the one whose members and tallies it draws. */
  readonly first: number;
  readonly last: number;
  readonly step: ReplayStep;
}

/** Makes a beat that has the time and words of `first`, and the picture of `last`. */
export function beatOf(first: Single, last: Single, own: Partial<ReplayStep>): Beat {
  const { waited: _, refusals: _refusals, ...step } = first.step;
  const { cluster, tallies, at: picturedAt, shownUntil = picturedAt } = last.step;
  // Clocks differ, so a member's step may seem to come before the election's first.
  const offset = Math.max(0, step.offset);

  return {
    first: first.index,
    last: last.index,
    step: { ...step, offset, cluster, tallies, picturedAt, shownUntil, requests: [], ...own },
  };
}

/**
 * Puts the news among the beats of the voting. News from the middle of a beat is left to its picture.
 * If a beat begins with news, as when a member comes back as a candidate, it begins one step later.
 */
export function mergeBeats(
  voting: readonly Beat[],
  news: readonly Beat[],
  singles: readonly Single[],
): readonly Beat[] {
  const isInside = ({ first: index }: Beat): boolean =>
    voting.some(({ first, last }) => first < index && index <= last);
  const told = news.filter((beat) => !isInside(beat));

  const moved = voting.flatMap((beat) => {
    const clash = told.find(({ last }) => last === beat.first);
    if (clash === undefined) return beat;
    const next = singles.find(({ index }) => index > beat.first);
    if (next && next.index <= beat.last) return { ...beat, first: next.index };

    // Without a second step, a candidacy is told as the news, and a vote as the vote.
    if (beat.step.messages.length === 0) return [];
    told.splice(told.indexOf(clash), 1);
    return beat;
  });

  return [...told, ...moved].toSorted((a, b) => a.first - b.first);
}

/** Gives each beat the single steps up to the next one. The first also gets those before it. */
export function withParts(beats: readonly Beat[], steps: readonly ReplayStep[]): ReplayStep[] {
  return beats.map(({ first, step }, n) => ({
    ...step,
    parts: steps.slice(n === 0 ? 0 : first, beats[n + 1]?.first),
  }));
}
