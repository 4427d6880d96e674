/** Says in a few words why a round of voting has failed. Slow motion has the details. */
import { compareNames, countOf } from "#viewer/core/base/index.ts";
import { type NameOfUuid, namesText } from "../../detect/incidents/index.ts";
import type { RoundFailure } from "./failed-rounds.ts";

/** More voters than this are counted instead of named. */
const NAMED_LIMIT = 3;

export function describeFailedRound(
  { hindrance, candidate, voters }: RoundFailure,
  nameOf: NameOfUuid,
): string {
  const names = [...new Set(voters)].map(nameOf).toSorted(compareNames);
  const who = voters.length > NAMED_LIMIT ? countOf(voters.length, "voter") : namesText(names);

  const sentences = {
    "log-behind": `${nameOf(candidate)} was refused, as its log is behind.`,
    "follower-waits": "Unlike in Raft, pfsd’s followers refuse to vote until they time out.",
    "leader-stays": "Unlike in Raft, a pfsd leader refuses to vote, and stays.",
    ignored: "Unlike in Figure 2, etcd ignores candidates while it has a leader.",
    split: "The votes were split, so nobody got a majority.",
    silent: `No answer came in time from ${who}.`,
    refused: `${who} refused to vote for ${nameOf(candidate)}.`,
  };

  return sentences[hindrance];
}
