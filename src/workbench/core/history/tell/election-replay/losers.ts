/** Finds who lost the round that a step of slow motion has just shown to be won. */
import type { CastVote } from "#viewer/core/picture/overlays/index.ts";
import { losersText } from "../../detect/incidents/index.ts";
import { findAsides } from "./asides.ts";
import type { StepDraft } from "./causal-order.ts";
import { findRivals } from "./stances.ts";
import type { WordingContext } from "./step-text.ts";

interface Losers {
  readonly votes: readonly CastVote[];
  /** Such as “d lost, with the vote of e.” It is empty if the winner had no rival. */
  readonly words: string;
}

/** Call it after the win is applied. A member that was cut off from the winner is no rival. */
export function findLosers(
  { campaign }: StepDraft,
  { state, span, nameOf }: WordingContext,
): Losers {
  const all = campaign ? findRivals(campaign, state.begun) : [];
  const asides = findAsides(all, span);
  const rivals = all.filter((each) => !asides.includes(each));

  const votes = rivals.flatMap((rival) => {
    const { node: candidate, term } = rival;
    return (state.tally(rival)?.ballots ?? []).flatMap(({ voter, vote }) =>
      vote === "granted" && voter !== candidate ? { voter, candidate, term } : [],
    );
  });

  return {
    votes,
    words: losersText(
      rivals.map(({ node }) => node),
      votes,
      nameOf,
    ),
  };
}
