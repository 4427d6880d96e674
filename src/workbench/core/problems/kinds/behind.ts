/** The problem that a member's log doesn't keep up with the leader's. */
import { plural } from "#viewer/core/base/index.ts";
import { memberList, progress, step } from "../commands.ts";
import type { KindOfProblem } from "../finding.ts";

/**
 * A follower lacks so much of the log that it can't help to commit. `amount` is the number of
 * entries that it lacks. `detail` may say more:
 * - `snapshot`: it is being sent a snapshot.
 * - `failing`: sending the snapshot fails.
 * - `unusable`: it can't load the snapshot.
 * - `resend`: it asks for entries again.
 * - `refused`: it gets no votes because of its log.
 * - `differs`: its log is as long as the leader's, but ends in another term.
 * - `ahead`: it has committed entries that the leader lacks, so it follows another history.
 */
export const BEHIND: KindOfProblem = {
  effect: "no-vote",
  ends: "said",
  endsWithProcess: true,
  blames: "named",
  repeats: true,
  mayBeEffect: true,
  etcdPage: "tuning/",

  words({ who, when, tense, been, probably, amount, detail, count, them, members }) {
    if (detail === "refused") {
      return {
        brief: `${who} can't win with its older log`,
        label: "lacks entries",
        sentence: `${them} ${tense("has ", "")}voted ${when} against ${who}, whose log is older.`,
      };
    }

    if (detail === "differs") {
      return {
        brief: `${who}'s log differs from the leader's`,
        label: "log differs",
        sentence: `${who}'s last entry ${tense("has ", "")}had another term than the leader's ${when}.`,
      };
    }

    if (detail === "ahead") {
      return {
        brief: `${who} has committed entries that the leader lacks`,
        label: "log differs",
        sentence: `${who} ${tense("has ", "")}held committed entries that the leader ${tense("lacks", "lacked")} ${when}.`,
      };
    }

    const gap =
      amount === undefined
        ? "behind"
        : `${amount.toLocaleString("en")} ${plural(amount, "entry", "entries")} behind`;

    // Give a count only for a named member: lines that name nobody may be about several.
    const times = count > 1 && members.length > 0 ? ` ${count} times` : "";
    const snapshot = new Map([
      ["failing", `: sending it a snapshot failed${times}`],
      ["snapshot", `, and ${tense("has been receiving", "was being sent")} a snapshot`],
      ["resend", `: it ${tense("asks", "asked")} the leader to send entries again`],
      ["unusable", `: it ${tense("can't", "couldn't")} load a snapshot`],
    ]).get(detail ?? "");

    return {
      brief: `${who} is ${probably}${gap}`,
      label: `${probably}behind`,
      sentence: `${who} ${been} ${gap} ${when}${snapshot ?? ""}.`,
    };
  },
  next(found) {
    const { who, detail = "" } = found;
    const check = new Map([
      [
        "refused",
        "See if a server with a newer log wins. If none does, compare their member lists.",
      ],
      ["unusable", `See if ${who} runs an older version than the leader, or lacks memory.`],
      ["failing", `See if ${who} runs, and read in its log why it doesn't take the snapshot.`],
      ["ahead", `Keep the data of ${who}. See if the others were restored, or lost their data.`],
    ]).get(detail);

    return step(
      check ?? "Compare the members' last indexes twice, a minute apart: is the gap closing?",
      detail === "refused" ? memberList(found) : progress(found),
    );
  },
};
