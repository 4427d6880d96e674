/**
 * Leaders keep changing. `count`: the changes, within `forMs`. `others`: the member whose slow disk
 * probably caused them, or with `detail: "cuts"` those that kept being cut off. `lostLeader`: it
 * won each time.
 */
import { metric, step } from "../commands.ts";
import type { KindOfProblem } from "../finding.ts";

/** So many leader changes within this time are churn. */
const CHANGES = 3;
const WITHIN_MS = 900_000;

/** The runs of churn among the changes of leader that were no handovers, in the order of time. */
export function churnRuns<Change>(
  changes: readonly Change[],
  timeOf: (change: Change) => number,
): readonly (readonly Change[])[] {
  const runs: Change[][] = [];
  let last = -Infinity;
  for (const [index, change] of changes.entries()) {
    const first = index - CHANGES + 1;
    const earliest = changes[first];
    if (earliest === undefined || timeOf(change) - timeOf(earliest) > WITHIN_MS) continue;
    if (first > last) runs.push([]);
    runs.at(-1)?.push(...changes.slice(Math.max(first, last + 1), index + 1));
    last = index;
  }
  return runs;
}

export const CHURN: KindOfProblem = {
  effect: "risk",
  ends: "quiet",
  etcdPage: "tuning/",

  words({ count, span, them, when, detail, lostLeader, setup }) {
    const cause = detail === "cuts" ? `${them} kept being cut off` : `of the disk of ${them}`;
    const because = them === "" ? "" : `, probably because ${cause}`;
    const [brief, what] =
      lostLeader === undefined
        ? ["leaders keep changing", "changed"]
        : ["elections keep recurring", `${setup.nameOf(lostLeader)} had to be re-elected`];
    return {
      brief,
      label: brief,
      sentence: `the leader ${what} ${count} times in ${span} ${when}${because}.`,
    };
  },
  next: (found) =>
    step(
      found.detail === "cuts"
        ? "Once the links hold, see if the leader still changes."
        : "See if the leader still changes. Look for slow disks, busy processors, or an " +
            "election timeout that is short for this network.",
      metric(found, "leader_changes_seen"),
    ),
};
