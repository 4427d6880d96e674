/** Two members' clocks differ by `forMs`. That never causes an election. */
import { duration } from "../../../base/index.ts";
import { formatDuration } from "../../../stream/analysis/index.ts";
import { step } from "../../commands.ts";
import type { KindOfProblem } from "../../finding.ts";

export const CLOCK_DRIFT: KindOfProblem = {
  effect: "risk",
  ends: "quiet",
  blames: "odd end",

  words({ who, them, others = [], forMs, tense }) {
    const peers = others.length > 1 ? `${others.length} others` : them || "another member";
    const clocks = `the clocks of ${who} and ${peers}`;
    const by = forMs === undefined ? "" : ` by ${formatDuration(duration(forMs))}`;
    return {
      brief: `${clocks} differ`,
      label: "clock differs",
      sentence: `${clocks} ${tense("differ", "differed")}${by}.`,
    };
  },
  next: ({ who, them }) =>
    step(`On ${who} and ${them || "the others"}, see if the clock is synchronised.`, "timedatectl"),
};
