/**
 * All rules that find causes, by question, and in the order in which they are applied.
 * `table.test.ts` demands an example for each, which comes out differently without the rule.
 */
import * as election from "./election-causes.ts";
import * as bounds from "./episode-bounds.ts";
import * as excuse from "./excuses.ts";
import * as loss from "./lost-leader.ts";
import * as member from "./member-causes.ts";
import * as misreading from "./misreadings.ts";
import * as outage from "./outage-causes.ts";
import * as fault from "./same-fault.ts";

export const RULES = {
  // Which findings are one fault? Each rule works on what the one before has left.
  sameFault: [
    fault.partitionContinuesLoss,
    fault.partOfPartition,
    fault.silenceContinuesLoss,
    fault.oneWayContinuesLoss,
    fault.repeatedLink,
    fault.silenceOverCutLink,
    fault.sameLackOfMajority,
    fault.fleetingSilence,
  ],
  // The list of problems goes on from there. The cards do not.
  sameProblem: [fault.resumedLack, fault.silenceOfTheDead, fault.heardWhileStarting],

  // What excuses a change of leader, so that it is no churn? One rule is enough.
  excuseAtWin: [
    excuse.handedOver,
    excuse.replacedAtOnce,
    excuse.formerAway,
    excuse.afterDisturbance,
    excuse.rivalWasCutOff,
  ],
  excuseLater: [
    excuse.handoverHeardLate,
    excuse.disturbanceNoticedLate,
    excuse.formerFoundAway,
    excuse.formerStaysSilent,
    excuse.formerInTrouble,
  ],

  // What only seemed so?
  neverHappened: [misreading.withoutFlicker, misreading.withoutBlink, misreading.withSharedPauses],
  byFaults: [misreading.withLateNews],
  byLeaderships: [misreading.withoutRest, misreading.withWinner],
  noElection: [misreading.isReunion],

  // How was the leader lost? The first answer counts. Without one, what the roles showed stands.
  lossAsRoleEnds: [loss.sawOnlyMinority],
  lossBeforeElection: [
    loss.wentDown,
    loss.cutOffFromMajority,
    loss.tooFewAnswers,
    loss.tooFewVoters,
    loss.cutFoundLater,
    loss.deposedBesideOldLeader,
    loss.onlyListed,
  ],
  lossWithoutElection: [loss.tooFewVoters, loss.onlyListed],

  // Can an incident still explain others? All rules must agree.
  stillExplains: [bounds.mayExplain],

  // Which incident explains this one? Each sort of incident has a row. The first rule that fits
  // an earlier incident decides, and takes the newest that it fits.
  partition: [member.sameCut],
  crashOrFreeze: [
    member.joinedOrLeft,
    member.missedBeforeFoundStopped,
    member.stoppedTogether,
    member.inSameReport,
  ],
  silence: [
    member.missedAsCutBegan,
    member.behindCut,
    member.joinedOrLeft,
    member.stillOutOfReach,
    member.stillAway,
    member.partnerAway,
    member.missedTogether,
    member.inSameReport,
  ],
  lag: [member.catchingUp],
  majorityAtRisk: [outage.voterAway, outage.outageGoesOn, outage.riskGoesOn, outage.voterReported],
  noMajority: [
    outage.reportedBySource,
    outage.sameLonelyView,
    outage.olderCut,
    outage.ongoingFault,
    outage.outageGoesOn,
    outage.votersJustLost,
  ],
  failedElection: [election.failedAgain],
  handover: [outage.reportedBySource, election.sameLoss],
  otherOutage: [
    outage.reportedBySource,
    election.sameLoss,
    election.leaderRemoved,
    election.leaderAway,
    election.followersAway,
    election.deposerWasAway,
    election.candidateWasAway,
    election.secondLeaderWasAway,
    election.majorityMissing,
    election.stillUndecided,
    outage.outageGoesOn,
    outage.votersJustLost,
    election.faultAtSameTime,
  ],

  // What stays out of an episode all the same? One rule is enough.
  tooLate: [bounds.comesAfter],
  newEpisode: [bounds.fallsAfterRepair],
  noEpisode: [bounds.isTrifle],
};

export type Rules = Readonly<typeof RULES>;
