/**
 * A member has more work than it can do. `forMs`: the longest time that it didn't answer.
 * `detail: "drops"`: a queue overflows.
 */
import { duration } from "../../../base/index.ts";
import { formatDuration } from "../../../stream/analysis/index.ts";
import { step } from "../../commands.ts";
import type { KindOfProblem } from "../../finding.ts";

export const OVERLOADED: KindOfProblem = {
  effect: "risk",
  ends: "quiet",
  blames: "named",
  repeats: true,

  words({ who, when, tense, probably, forMs, detail }) {
    const queued =
      detail === "drops"
        ? "it dropped messages because a queue was full"
        : `entries ${tense("arrive", "arrived")} faster than it ${tense("stores", "stored")} them`;
    const sign =
      forMs === undefined
        ? queued
        : `it was too busy to answer for up to ${formatDuration(duration(forMs))}`;
    const was = tense(`has ${probably}been `, `was ${probably}`);
    return {
      brief: `${who} is ${probably}overloaded`,
      label: `${probably}overloaded`,
      sentence: `${who} ${was}overloaded ${when}: ${sign}.`,
    };
  },
  next: ({ who }) =>
    step(
      `On ${who}, look at the load. A pause longer than the election timeout costs the lead.`,
      "top -b -n 1",
    ),
};
