/** A member has another cluster's id or name, so the others refuse it. */
import { clusterIds, step } from "../../commands.ts";
import type { KindOfProblem } from "../../finding.ts";

export const OTHER_CLUSTER: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "odd end",
  fault: "other cluster",
  repeats: true,

  words: ({ who, them, others = [], tense, when, probably }) => ({
    // Of two members, either may be the odd one.
    brief:
      others.length === 1
        ? `${who} and ${them} ${probably}belong to different clusters`
        : `${who} ${probably}belongs to another cluster`,
    label: `${probably}${others.length === 1 ? "cluster mismatch" : "other cluster"}`,
    sentence:
      `${who} ${probably}${tense("belongs", "belonged")} to a different cluster ` +
      `from ${them || "the others"}: ` +
      `messages between them ${tense("have been", "were")} refused ${when}.`,
  }),
  next: (found) => step("Compare the cluster's name or id on each member.", clusterIds(found)),
};
