/**
 * A server acts as a member, but the member list doesn't have it. `detail: "count"`: the lists
 * differ in length; `unlisted`: it says so itself; `or behind`: those who say so may lag; or a
 * key of `OWN`.
 */
import { etcdPage, memberList, step, storedIds } from "../../commands.ts";
import type { KindOfProblem } from "../../finding.ts";

/** What is wrong with its own settings, and what to compare. */
const OWN = new Map<string | undefined, readonly [string, string]>([
  ["id", ["a node id other than that of its data", "the id in its data folder"]],
  ["voters", ["a list of voters other than the cluster's", "that of the other servers"]],
]);

export const NOT_A_MEMBER: KindOfProblem = {
  effect: "no-vote",
  ends: "rejoined",
  blames: "odd end",
  fault: "not a member",
  repeats: true,

  words({ who, them, tense, probably, detail }) {
    const [setting] = OWN.get(detail) ?? [];
    if (setting !== undefined)
      return {
        brief: `${who} is misconfigured`,
        label: "misconfigured",
        sentence: `${who} ${tense("is", "was")} configured with ${setting}.`,
      };
    const isNot = `${who} ${probably}${tense("isn't", "wasn't")}`;
    return {
      brief: `${who} ${probably}isn't in the member list${them && ` of ${them}`}`,
      label: `${probably}not a member`,
      sentence:
        detail === "unlisted"
          ? `${isNot} in the cluster's member list.`
          : detail === "count"
            ? `${who} ${probably}wasn't added before it was started: it lists more or fewer ` +
              `members than the cluster has.`
            : them === ""
              ? `${isNot} a voter in its own member list, so it ${tense("can't", "couldn't")} ` +
                `start an election.`
              : `${isNot} in the member list of ${them}, so its messages ` +
                `${tense("are", "were")} ignored.` +
                (detail === "or behind" ? " That list may be out of date." : ""),
    };
  },
  next: (found) =>
    step(
      OWN.has(found.detail)
        ? `Compare the configuration of ${found.who} with ${OWN.get(found.detail)?.[1]}.`
        : "Compare the member list on each server.",
      found.detail === "id" ? storedIds(found) : memberList(found),
      etcdPage(found, "op-guide/runtime-configuration/"),
    ),
};
