/**
 * Messages to a member arrive, but late. `detail: "unanswered"`: the source says only that replies
 * are overdue, and not that they came; `dropped`: only that they pile up at their sender.
 */
import { etcdPage, metric, step } from "../../commands.ts";
import type { KindOfProblem } from "../../finding.ts";

const ALIKE = "A slow link, an overloaded member and a stopped one look the same.";

export const SLOW_NETWORK: KindOfProblem = {
  effect: "risk",
  ends: "quiet",
  blames: "named",
  repeats: true,

  words({ who, them, when, tense, probably, detail }) {
    if (detail === "unanswered")
      return {
        brief: `${who} doesn't answer in time`,
        label: "no answer in time",
        sentence:
          `${them} ${tense("has ", "")}waited too long for answers ` +
          `from ${who} ${when}. ${ALIKE}`,
      };
    if (detail === "dropped")
      return {
        brief: `messages to ${who} pile up`,
        label: "messages to it pile up",
        sentence:
          `${them} ${tense("has ", "")}dropped messages to ${who} ${when}, because its send ` +
          `buffer was full. ${ALIKE}`,
      };
    const link = `the link ${them === "" ? "" : `from ${them} `}to ${who}`;
    return {
      brief: `${link} is ${probably}slow`,
      label: `${probably}slow link`,
      sentence:
        `${link} ${tense(`has ${probably}been `, `was ${probably}`)}slow ${when}. ` +
        `An overloaded member looks the same.`,
    };
  },
  next: (found) =>
    step(
      found.detail === "unanswered" || found.detail === "dropped"
        ? found.members.length === 0
          ? "See that all members are running. Look at the round trips to them, and at their load."
          : `See that ${found.who} is running. Look at the round trips to it, and at its load.`
        : `Look at the round trips to ${found.who}, and at its load.`,
      metric(
        found,
        "peer_round_trip",
        found.others?.filter((uuid) => !found.setup.isOut?.(uuid)),
      ),
      etcdPage(found, "tuning/#network"),
    ),
};
