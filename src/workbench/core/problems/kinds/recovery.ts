/** The kinds of problem that follow a recovery: a forced cluster, and a restore. */
import { memberList, step, status } from "../commands.ts";
import type { KindOfProblem } from "../finding.ts";

/** Somebody replaced the member list by hand. `others` are the members that were left out. */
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

const SIGNS = new Map<string | undefined, string>([
  ["terms", " Terms start again."],
  ["id", " It has a new cluster id. A cluster that was set up from scratch looks the same."],
]);

/**
 * The cluster was restored from a snapshot. `detail` says how that shows: `terms` if the terms
 * start again, or `id` if only the cluster's id has changed.
 */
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
