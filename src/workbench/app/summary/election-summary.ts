/** The summary's sentences about elections: how the leader was elected, or who is a candidate. */
import type { Instant } from "#viewer/core/base/index.ts";
import { quoteCandidate } from "#workbench/core/history/tell/election-replay/index.ts";
import { memberNames } from "../ui/session-history.ts";
import { formatColumnAge } from "../store/format.text.ts";
import { type AppState, instantFormat } from "../store/index.ts";
import { type SummarySentence, sentences, summaryText as text } from "./summary.text.ts";
import {
  countFailedRounds,
  hasMemberNews,
  hasProblemEnded,
  hasSteppedDown,
  findLastElection,
  findReturnedMembers,
  type LastElection,
} from "./recent-past.ts";
import { FRESH_MS } from "./reading-time.ts";
import { isFromLogs } from "#viewer/core/cluster/index.ts";
import type { Situation } from "#workbench/core/stream/analysis/index.ts";
import { type NameOfUuid, longWin } from "#workbench/core/history/detect/incidents/index.ts";
import { stepDownText } from "../store/step-down.text.ts";
import { stepDownOf, winsInView } from "../store/wins-in-view.ts";
import { describeLosers, describeMajority } from "./win-summary.ts";
import { lossText } from "../store/loss.text.ts";

const MINUTE_MS = 60_000;
const STEPPED_DOWN = { how: "stepped down" } as const;

export interface ElectionSentence {
  readonly lead: string;
  readonly rest: string;
  readonly at: Instant;
  readonly election: LastElection;
  /** The uuid of the old leader, if the sentence says how it was lost. */
  readonly lost?: string;
  /** The uuid of the old leader, if the sentence says that it is back. */
  readonly returned?: string | undefined;
}

export function describeElection(state: AppState, now: Instant): ElectionSentence | undefined {
  const win = describeWin(state, now);
  return win && { ...win, rest: sentences(win.rest, describeLosers(state, win.election.winner)) };
}

function describeWin(state: AppState, now: Instant): ElectionSentence | undefined {
  const { session, cluster } = state;
  const election = findLastElection(state, now);
  if (session === undefined || election === undefined) return undefined;

  const { winner, at, wasElected, stillClaimed, lost } = election;
  const nameOf = memberNames(session, cluster);
  const majority = election.isHeardLate ? "" : describeMajority(state, winner);
  const time = describeWhen(state, election, now);
  const when = majority && time === text.justNow ? majority : `${time} ${majority}`.trim();
  const lead = longWin({
    winner: nameOf(winner),
    shownBy: wasElected || majority ? undefined : "sight",
  });
  const told = { lead, at, election };
  if (election.isHeardLate) return { ...told, rest: `${when} ${text.orEarlier}.` };

  if (stillClaimed !== undefined) {
    return { ...told, rest: `${when}, ${text.stillClaimed(nameOf(stillClaimed))}.` };
  }

  if (lost === undefined) return { ...told, rest: `${when}.` };
  const who = lost.uuid === winner ? "it" : nameOf(lost.uuid);
  const reason = explainStepDown(state, lost, nameOf);
  const how =
    lost.transferredTo === winner ? text.handedOver : lossText(reason ? STEPPED_DOWN : lost);
  const old = cluster.nodes.get(lost.uuid);
  const isBack = old !== undefined && !old.isInactive && old.role !== "unknown";
  const wentDown = lost.how === "went inactive" && lost.transferredTo !== winner;
  if (wentDown && lost.uuid === winner) {
    return { ...told, rest: `${when}, after it ${text.cameBack}.` };
  }

  const returned = wentDown && isBack ? lost.uuid : undefined;
  // The ballot table has the reason.
  const rest =
    reason && !state.showsBallots
      ? `${when}. ${stepDownText.before(nameOf(lost.uuid))} ${reason}`
      : sentences(`${when}, after ${who} ${how}.`, returned && text.isBack(who));

  // Set `lost` only if the old leader's state is unchanged since the election. Otherwise the
  // summary must describe that node separately.
  const isUnchanged = (old?.inferred.absence?.since ?? old?.changedAt ?? 0) <= at;
  return { ...told, rest, returned, ...(isUnchanged && { lost: lost.uuid }) };
}

export function isFresh(election: ElectionSentence, now: Instant): boolean {
  return now - election.at < FRESH_MS;
}

/** Whether other news has taken the election's place, such as a crash or a time with two leaders. */
export function isOldNews(state: AppState, told: ElectionSentence, now: Instant): boolean {
  const { session, cluster } = state;
  if (session === undefined || isFresh(told, now) || isFromLogs(cluster)) return false;
  return (
    told.election.stillClaimed !== undefined ||
    hasMemberNews(session, told.at, now) ||
    hasProblemEnded(session, told.at + FRESH_MS, now) ||
    findReturnedMembers(state, told.at + FRESH_MS, now).length > 0
  );
}

/** Says which newer term made the last leader step down, and who told it. Empty unless both are known. */
function explainStepDown(
  state: AppState,
  lost: NonNullable<LastElection["lost"]>,
  nameOf: NameOfUuid,
): string {
  const { session, cluster } = state;
  const { uuid, deposedBy, transferredTo } = lost;
  if (session === undefined || transferredTo || !hasSteppedDown(lost)) return "";

  if (deposedBy) {
    const by = { uuid: deposedBy.uuid, how: "answers" } as const;
    return stepDownText.reason({ by, newTerm: deposedBy.term }, nameOf);
  }

  const former = winsInView(state).at(-2);
  const stepDown = former?.uuid === uuid ? stepDownOf(former, session, cluster) : undefined;
  return stepDown?.by ? stepDownText.reason(stepDown, nameOf) : "";
}

/** Says when the election was. It counts no seconds, so that the sentence stands still to be read. */
function describeWhen(state: AppState, { at, isHeardLate }: LastElection, now: Instant): string {
  const isPresent = state.time === undefined && state.session?.name.type !== "recording";
  // An election that was heard late has only a latest time, which a rough age would blur.
  if (!isPresent || isHeardLate) return `at ${instantFormat(state)(at)}`;

  if (now - at < FRESH_MS) return text.justNow;
  return now - at < MINUTE_MS ? text.underAMinuteAgo : `${formatColumnAge(at, now)} ago`;
}

/**
 * Says how many rounds of voting have failed in the current outage. A round has failed once the
 * next has begun, so the text is empty during the first. It is also empty beside the ballot table.
 */
export function describeFailedRounds({ session, showsBallots }: AppState, now: Instant): string {
  const count = session && countFailedRounds(session, now);
  return count && !showsBallots ? text.failedRounds(count) : "";
}

/**
 * Names the only candidate of a leaderless cluster, and quotes the messages that it sends. It is
 * undefined if the source has no text of its own to quote.
 */
export function describeCandidate(
  { session, cluster }: AppState,
  { candidates: [candidate, rival], claimants, at }: Situation,
): SummarySentence | undefined {
  if (!session || candidate?.role !== "candidate" || rival || claimants.length > 0) {
    return undefined;
  }
  const nameOf = memberNames(session, cluster);
  const rest = quoteCandidate(session.fullEventLog, candidate.uuid, at, nameOf);
  return rest === "" ? undefined : { lead: text.candidate(nameOf(candidate.uuid)), rest };
}
