/**
 * The problem that a follower hears its leader, which is in `others`, but can't call it. It still
 * votes and stores entries, but the writes that it must forward fail.
 */
import { step, tryPort } from "../commands.ts";
import type { KindOfProblem } from "../finding.ts";

export const CANNOT_FORWARD: KindOfProblem = {
  effect: "risk",
  ends: "said",

  words({ who, them, been, when, tense }) {
    const leader = them === "" ? "the leader" : `${them}, ${tense("", "then ")}the leader,`;
    return {
      brief: `${who} can't pass writes to the leader`,
      title: `${who} can't connect to the leader`,
      label: "its writes fail",
      sentence:
        `${who} ${tense("hears", "heard")} ${leader} but ${been} unable to connect to it ` +
        `${when}. So writes on ${who} ${tense("fail", "failed")}.`,
    };
  },
  next: ({ who, others: [leader = ""] = [], setup }) =>
    step(
      `From ${who}, try the leader's peer port, and look for a firewall. If that works, ${who} ` +
        "may be calling a port that the leader had before a restart.",
      tryPort(setup.settingsOf(leader).peerAddress),
    ),
};
