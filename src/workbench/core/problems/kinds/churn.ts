/**
 * The problem that leaders keep changing. It reads these fields of a finding:
 * - `count`: the elections won within `forMs`.
 * - `amount`: how many of them changed the leader.
 * - `others`: the member whose slow disk probably caused them. With `detail: "cuts"`, the members
 *   that kept being cut off.
 * - `lostLeader`: the leader, if the same one was re-elected each time.
 */
import { metric, step } from "../commands.ts";
import type { KindOfProblem } from "../finding.ts";

export const CHURN: KindOfProblem = {
  effect: "risk",
  ends: "quiet",
  etcdPage: "tuning/",

  words({ count, amount = count, span, them, when, detail, lostLeader, setup }) {
    const cause = detail === "cuts" ? `${them} kept being cut off` : `of the disk of ${them}`;
    const because = them === "" ? "" : `, probably because ${cause}`;

    const again =
      lostLeader === undefined
        ? "a leader was elected"
        : `the leader ${setup.nameOf(lostLeader)} had to be re-elected`;

    const [brief, what] =
      lostLeader === undefined && amount === count
        ? ["leaders keep changing", "the leader changed"]
        : ["elections keep recurring", again];

    return {
      brief,
      label: brief,
      sentence: `${what} ${count} times in ${span} ${when}${because}.`,
    };
  },
  next: (found) =>
    step(
      found.detail === "cuts"
        ? "Once the links hold, see if the leader still changes."
        : "See if the leader still changes.",
      metric(found, "leader_changes_seen"),
    ),
};
