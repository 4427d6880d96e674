/** Somebody replaced the member list by hand. `others`: those who were left out. */
import { memberList, step } from "../../commands.ts";
import type { KindOfProblem } from "../../finding.ts";

export const FORCED_CLUSTER: KindOfProblem = {
  effect: "risk",
  ends: "moment",
  blames: "named",

  words: ({ who, them, at, probably }) => ({
    brief: `${who} was ${probably}forced to form a new cluster`,
    label: "forced a new cluster",
    sentence:
      `${who} was ${probably}forced to form a new cluster ` +
      `${at}${them === "" ? "" : `, without ${them}`}.`,
  }),
  next: (found) =>
    step(
      "Compare the member list on each server. Those that were left out must not come back " +
        "with their old data.",
      memberList(found),
    ),
};
