/** A member was removed from the cluster, and still tries to take part. */
import { memberList, status, step } from "../../commands.ts";
import type { KindOfProblem } from "../../finding.ts";

export const REMOVED: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "named",

  words: ({ who, probably, at, detail }) => ({
    brief: `${who} was ${probably}removed`,
    label: `${probably}removed`,
    sentence:
      `${who} was ${probably}removed from the cluster, and can't take part as it ` +
      `is${at && `; that shows ${at}`}.` +
      (detail === "or demoted" ? " A demotion to non-voter looks the same." : ""),
  }),
  // NATS keeps its routes to a server that was removed.
  next: (found) =>
    step(
      "See who the members are now.",
      found.setup.program === "nats" ? status(found) : memberList(found),
    ),
};
