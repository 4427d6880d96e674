/** The problem that two sides each have a working leader. */
import { step, status } from "../commands.ts";
import type { KindOfProblem } from "../finding.ts";

/** `others` holds any member that forced a new cluster. */
export const SPLIT_BRAIN: KindOfProblem = {
  effect: "split",
  ends: "said",

  words: ({ who, them, when, tense, probably }) => ({
    brief: "both may be taking writes",
    title: `${probably}two leaders: ${who}`,
    label: "leads one side",
    sentence:
      `${who} ${tense(`have ${probably}each`, `${probably}each`)} led a cluster ` +
      `${when}. Both may ${tense("be taking", "have taken")} writes.` +
      (them === "" ? "" : ` Before that, ${them} was forced to form a new cluster.`),
  }),
  next: (found) =>
    step(
      "Ask each member for its leader, and find out which side the clients write to.",
      status({ ...found, setup: { ...found.setup, isOut: () => false } }),
    ),
};
