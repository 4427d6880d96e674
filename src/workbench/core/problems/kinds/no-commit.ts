/**
 * The problem that entries wait for over 5 s to be committed. The commit index stands still, or
 * with `detail: "slow"` advances too slowly. `others` holds the leader, and `amount` is the number
 * of waiting entries. With `detail: "stalled"` the leader appends none, so none is seen to wait.
 */
import { countOf, plural } from "#viewer/core/base/index.ts";
import { progress, step } from "../commands.ts";
import type { Case, KindOfProblem } from "../finding.ts";

export const NO_COMMIT: KindOfProblem = {
  effect: "no-writes",
  ends: "said",

  words({ them, when, tense, amount = 1, detail }) {
    if (detail === "stalled") {
      return {
        brief: "the leader is stuck",
        label: "stuck",
        sentence:
          `${them || "the leader"} ${tense("has been", "was")} stuck ${when}: it ` +
          `${tense("keeps", "kept")} its role, but ${tense("takes", "took")} no writes.`,
      };
    }

    if (detail === "slow") {
      return {
        brief: "writes take over 5 s",
        label: "slow commits",
        sentence:
          `${them || "the leader"} ${tense("has needed", "needed")} over 5 s to commit an entry ` +
          `${when}${tense(`; ${countOf(amount, "entry waits", "entries wait")} in its log`, "")}.`,
      };
    }

    const wait = tense(plural(amount, "waits", "wait"), "waited");
    return {
      brief: "nothing is being committed",
      label: "nothing committed",
      sentence:
        `${them || "the leader"} ${tense("has ", "")}committed nothing ${when}, although ` +
        `${countOf(amount, "entry", "entries")} ${wait} in its log.`,
    };
  },
  next: (found) => step(chooseCheck(found), progress(found)),
};

function chooseCheck({ detail, them }: Case): string {
  if (detail === "stalled") {
    return `On ${them || "the leader"}, see if the disk hangs, or the state machine is blocked.`;
  }

  return detail === "slow"
    ? "See if the followers' disks or links are slow, or if there are more writes than usual."
    : "See if the followers can store entries: look for errors in their logs, and for a full " +
        "or failing disk.";
}
