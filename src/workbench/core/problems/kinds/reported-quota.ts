/**
 * The problem `quota` as an exporter reports it, in `origin.overQuota`. It is apart from `quota.ts`,
 * so that the live page need not load the words for every system's limits.
 */
import { step } from "../commands.ts";
import type { KindOfProblem } from "../finding.ts";

export const REPORTED_QUOTA: KindOfProblem = {
  effect: "no-writes",
  ends: "said",

  words: ({ when, tense }) => ({
    brief: "the database is over its quota",
    label: "over quota",
    sentence: `the database ${tense("has been", "was")} over its quota ${when}.`,
  }),
  next: () => step("Free some space, and disarm the alarm."),
};
