/**
 * The cluster was restored from a snapshot. `detail: "terms"`: its terms start again; `"id"`: only
 * its id shows it.
 */
import { status, step } from "../../commands.ts";
import type { KindOfProblem } from "../../finding.ts";

const SIGNS = new Map<string | undefined, string>([
  ["terms", " Terms start again."],
  ["id", " It has a new cluster id. A cluster that was set up from scratch looks the same."],
]);

export const RESTORED: KindOfProblem = {
  effect: "risk",
  ends: "moment",
  blames: "cluster",

  words: ({ at, probably, detail }) => ({
    brief: `the cluster was ${probably}restored`,
    label: `${probably}restored`,
    sentence:
      `the cluster was ${probably}restored from a snapshot ${at}.` + (SIGNS.get(detail) ?? ""),
  }),
  next: (found) =>
    step("See that all members agree on the leader and the last index.", status(found)),
};
