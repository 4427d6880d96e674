/** Examples of the rules that say which incident explains another. */
import { type Incident, electionIncident } from "#workbench/core/history/detect/incidents/index.ts";
import { explainingIncident } from "#workbench/core/history/explain/causes.ts";
import {
  type Example,
  type Examples,
  STEPPED_DOWN,
  away,
  found,
  foundLate,
  leaderless,
  memberEvent,
  missing,
  reported,
  second,
  split,
  twoLeaders,
  unanswered,
} from "./example.ts";

/** `cause` explains `effect`, and none of the `others` does. */
function explains(cause: Incident, effect: Incident, ...others: readonly Incident[]): Example {
  return {
    resultWith: (rules) => explainingIncident(effect, [cause, ...others], rules),
    expected: cause,
  };
}

function failedElection(at: number): Incident {
  return electionIncident({
    id: String(at),
    type: "election",
    at: second(at),
    candidates: ["a"],
    voters: [],
    confidence: "proven",
    evidence: [],
  });
}

export const CAUSES: Examples = {
  sameCut: explains(split(0, 10), split(10, 20)),
  joinedOrLeft: explains(memberEvent("a", "removed", 0), away("a", "down", 2, 20)),
  missedBeforeFoundStopped: explains(
    away("a", "unreachable", 0, 10),
    foundLate(away("a", "down", 10, 20)),
  ),
  stoppedTogether: explains(away("a", "down", 0, 20), away("b", "down", 0.5, 20)),
  inSameReport: explains(away("a", "down", 0, 20), away("b", "cut off", 0, 20)),
  missedAsCutBegan: explains(
    split(0, 20),
    away("b", "unreachable", 2, 20),
    away("d", "frozen", 1, 20),
  ),
  behindCut: explains(split(0, 20), away("a", "unreachable", 10, 20), away("a", "frozen", 5, 10)),
  stillOutOfReach: explains(
    away("a", "cut off", 0, 20),
    away("a", "unreachable", 10, 20),
    away("a", "down", 5, 10),
  ),
  stillAway: explains(away("a", "down", 0, 10), away("a", "unreachable", 10, 20)),
  partnerAway: explains(
    away("a", "down", 0, 20),
    found("b", 5, 20, { links: [{ from: "a", to: "b" }] }),
  ),
  missedTogether: explains(away("a", "unreachable", 0, 20), away("b", "unreachable", 2, 20)),
  catchingUp: explains(away("a", "down", 0, 10), found("a", 12, 20, { kind: "behind" })),

  voterAway: explains(away("a", "down", 0, 20), missing(["a"], 0, 20)),
  voterReported: explains(reported("a", 0, 20), missing(["a"], 5, 20)),
  riskGoesOn: explains(missing(["a", "b"], 0, 10), missing(["a"], 10, 20)),
  outageGoesOn: explains(missing(["a", "b", "c"], 0, 10), missing(["a", "b"], 10, 20)),
  reportedBySource: explains(reported("a", 0, 20, { effect: "no-leader" }), leaderless(5, 20)),
  sameLonelyView: explains(
    leaderless(0, 20, { isOwnView: true }),
    missing(["b", "c", "d"], 10, 20),
    away("b", "unreachable", 10, 20),
  ),
  olderCut: explains(split(0, 20), foundLate(unanswered(10, 20)), away("b", "down", 10, 20)),
  ongoingFault: explains(away("c", "down", 10, 20), unanswered(10, 20), away("b", "down", 0, 20)),
  votersJustLost: explains(missing(["a", "b"], 0, 0.5), missing(["a", "b", "c"], 0.5, 20)),

  failedAgain: explains(failedElection(0), failedElection(5)),
  sameLoss: explains(
    leaderless(0, 5, { lost: STEPPED_DOWN }),
    leaderless(5, 6, { lost: { ...STEPPED_DOWN, transferredTo: "b" } }),
  ),
  leaderRemoved: explains(
    memberEvent("a", "removed", 0),
    leaderless(0, 5, { lost: { uuid: "a", how: "left" } }),
  ),
  leaderAway: explains(
    away("a", "down", 0, 20),
    leaderless(0, 5, { lost: { uuid: "a", how: "went inactive" } }),
  ),
  followersAway: explains(
    away("b", "down", 0, 20),
    leaderless(5, 20, { lost: { uuid: "a", how: "lost contact with the majority" } }),
  ),
  deposerWasAway: explains(
    away("b", "cut off", 0, 10),
    leaderless(11, 15, {
      lost: { uuid: "a", how: "was deposed", deposedBy: { uuid: "b", term: 5, at: second(11) } },
    }),
  ),
  candidateWasAway: explains(
    away("b", "frozen", 0, 10),
    leaderless(11, 15, { candidacies: [{ uuid: "b", at: second(11) }] }),
  ),
  secondLeaderWasAway: explains(away("b", "cut off", 0, 10), twoLeaders(11, 12)),
  majorityMissing: explains(unanswered(0, 10), leaderless(13, 15)),
  stillUndecided: explains(leaderless(0, 10), leaderless(15, 20)),
  faultAtSameTime: explains(away("a", "down", 0, 20), leaderless(0.5, 5)),
};
