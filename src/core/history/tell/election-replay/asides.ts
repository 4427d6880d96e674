/**
 * Keeps the campaigns of a member that is cut off from taking over another side's election. They are
 * no rounds of it, and together get one sentence, the *aside*.
 *
 * Their single steps stay where they are, because links count and name them. Each is folded into
 * the step during which it came.
 */
import { plural } from "../../../base/index.ts";
import type { Election } from "../../explain/index.ts";
import type { Campaign } from "./campaigns.ts";
import type { ReplayStep } from "./replay.ts";
import { type WordingContext, listNames } from "./step-text.ts";

/** The campaigns of the members that were cut off from the winner's majority, and stayed unheard. */
export function findAsides(
  campaigns: readonly Campaign[],
  { splits, winner = "", to }: Election,
): readonly Campaign[] {
  const isApart = (campaign: Campaign, split: Election["splits"][number]): boolean => {
    const { node, first, answers } = campaign;
    const { sides, confidence } = split.problem;
    const majority = sides.find((side) => side.includes(winner)) ?? [];

    return (
      confidence === "proven" &&
      first.at >= split.begin &&
      (to ?? Infinity) <= (split.end ?? Infinity) &&
      2 * majority.length > sides.flat().length &&
      sides.some((side) => side !== majority && side.includes(node)) &&
      answers.every(({ reply }) => !majority.includes(reply.source))
    );
  };

  return campaigns.filter((each) => splits.some((split) => isApart(each, split)));
}

/**
 * Puts the single steps that no folded step has into the one before them. The first step of the
 * voting during which one of the `campaigns` had begun gets the sentence.
 */
export function withAsides(
  folded: readonly ReplayStep[],
  steps: readonly ReplayStep[],
  campaigns: readonly Campaign[],
  { nameOf }: WordingContext,
): readonly ReplayStep[] {
  if (campaigns.length === 0) return folded;

  const starts = folded.map((step, n) => (n === 0 ? 0 : steps.indexOf(step.parts?.[0] ?? step)));
  const whole = folded.map((step, n) => {
    const parts = steps.slice(starts[n], starts[n + 1]);
    return parts.length === (step.parts?.length ?? 1) ? step : { ...step, parts };
  });

  const firstAt = Math.min(...campaigns.map(({ first }) => first.at));
  const place = folded.findIndex(
    ({ messages, at, picturedAt = at }, n) =>
      n === folded.length - 1 || (messages.length > 0 && picturedAt >= firstAt),
  );

  const nodes = [...new Set(campaigns.map(({ node }) => node))];
  const does = plural(nodes.length, "is cut off, and campaigns", "are cut off, and campaign");
  const aside = `Meanwhile ${listNames(nodes, nameOf)} ${does} in vain.`;
  const stands = campaigns.map(({ node, first }) => ({ node, at: first.at }));

  return whole.map((step, n) =>
    n === place
      ? {
          ...step,
          explanation: `${step.explanation} ${aside}`.trim(),
          withoutMajority: [...(step.withoutMajority ?? []), ...stands],
        }
      : step,
  );
}
