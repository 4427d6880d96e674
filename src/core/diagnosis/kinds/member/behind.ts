/**
 * A follower lacks so much of the log that it can't help to commit. `amount`: entries. `detail`:
 * `snapshot` while one is sent, `failing` if that fails, `resend` if it asks for entries again,
 * `unusable` if it can't load a snapshot, `refused` if it gets no vote because of its log.
 */
import { plural } from "../../../base/index.ts";
import { etcdPage, memberList, progress, step } from "../../commands.ts";
import type { KindOfProblem } from "../../finding.ts";

export const BEHIND: KindOfProblem = {
  effect: "no-vote",
  ends: "said",
  endsWithProcess: true,
  blames: "named",
  repeats: true,
  mayBeEffect: true,

  words({ who, when, tense, probably, amount, detail, count, them, members }) {
    if (detail === "refused")
      return {
        brief: `${who} can't win with its older log`,
        label: "lacks entries",
        sentence: `${them} ${tense("has ", "")}voted ${when} against ${who}, whose log is older.`,
      };
    const gap =
      amount === undefined
        ? "behind"
        : `${amount.toLocaleString("en")} ${plural(amount, "entry", "entries")} behind`;
    // Lines that name nobody may be about several members.
    const times = count > 1 && members.length > 0 ? ` ${count} times` : "";
    const failed = `: sending it a snapshot failed${times}`;
    const snapshot =
      detail === "failing"
        ? failed
        : detail === "snapshot"
          ? `, and ${tense("has been receiving", "was being sent")} a snapshot`
          : detail === "resend"
            ? `: it ${tense("asks", "asked")} the leader to send entries again`
            : detail === "unusable"
              ? `: it ${tense("can't", "couldn't")} load a snapshot`
              : "";
    const was = tense(`has ${probably}been `, `was ${probably}`);
    return {
      brief: `${who} is ${probably}${gap}`,
      label: `${probably}behind`,
      sentence: `${who} ${was}${gap} ${when}${snapshot}.`,
    };
  },
  next: (found) =>
    step(
      found.detail === "refused"
        ? `See if a server with a newer log wins. If none does, compare their member lists.`
        : found.detail === "unusable"
          ? `See if ${found.who} runs an older version than the leader, or lacks memory.`
          : found.detail === "failing"
            ? `See if ${found.who} runs, and read in its log why it doesn't take the snapshot.`
            : "Compare the members' last indexes twice, a minute apart: is the gap closing?",
      found.detail === "refused" ? memberList(found) : progress(found),
      etcdPage(found, "tuning/"),
    ),
};
