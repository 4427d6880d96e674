/** Lists the elections in a recording: as its source explains them, or else as the page does. */
import { type Instant, groupBy, instant } from "#viewer/core/base/index.ts";
import { type Account, type Election, wasWatched } from "#workbench/core/history/explain/index.ts";
import {
  CAUSE_UNKNOWN,
  type Leadership,
  kindOf,
} from "#workbench/core/history/detect/incidents/index.ts";
import type { Setup } from "#workbench/core/problems/index.ts";
import { observedProblemOf } from "#workbench/core/history/intake/index.ts";
import { LATE_REPORT_MS, originTraits } from "#viewer/core/protocol/index.ts";
import type { ReportElection } from "../report.ts";
import type { RecordingHistory } from "./recording-history.ts";
import { NOTICE_MS } from "../../logs/index.ts";

/** Builds the account of episodes as the page would, but without the source's own explanations. */
export function accountIn(recording: RecordingHistory, setup: Setup): Account {
  const { history, findings, outages } = recording;
  const { ongoing } = history.read();
  const found = findings.isLeftToSource ? [] : [...findings.beyondRoles, ...findings.staged];

  return history.feed.account({
    origin: history.streamState.cluster.origin,
    from: -Infinity,
    observed: [...outages, ...ongoing],
    leaderships: leadershipsIn(recording),
    problems: found.map((finding) => observedProblemOf(finding, setup)),
    snapshots: findings.detectors.snapshots.list,
    staged: [],
    explanations: [],
    violations: [],
  });
}

export function electionsIn(
  recording: RecordingHistory,
  account: Account,
): readonly ReportElection[] {
  const explained = explainedElections(recording);
  const keyOf = ({ term, winner }: ReportElection): string => `${term} ${winner}`;
  const keys = new Set(explained.map(keyOf));
  const observed = recording.isOfLogs ? [] : observedElections(recording, account);
  return [...explained, ...observed.filter((election) => !keys.has(keyOf(election)))].toSorted(
    (a, b) => a.at - b.at,
  );
}

/** A leader that was frozen or cut off learns of its successor within this time. */
const STALE_CLAIM_MS = 1_000;

/**
 * The leaderships, sorted by their beginning. Leaves out brief, stale claims that a lost leader
 * still leads, whether from that leader or from its followers.
 */
export function leadershipsIn({ history, explanations }: RecordingHistory): readonly Leadership[] {
  const heardOf = new Set(
    explanations.list.flatMap(({ firstSeen, at }) => (firstSeen ? Math.round(at) : [])),
  );

  const { busyTimes } = history.intake;
  const leaderships = joinedLeaderships(history.read().leaderships.list)
    .map((each): Leadership => ({
      ...each,
      ...((heardOf.has(Math.round(each.begin)) || busyTimes.includes(each.begin)) && {
        beganUnseen: true,
      }),
      ...(each.end !== undefined &&
        !each.cutOff &&
        busyTimes.includes(each.end) && { endedUnseen: true }),
    }))
    .toSorted((a, b) => a.begin - b.begin);

  const isOwnWord = originTraits(history.streamState.cluster.origin).hasMemberReports;
  return leaderships.filter(({ uuid, hasReturned, term, begin, end = Infinity, cutOff }, index) => {
    if (!hasReturned || term === undefined) return true;
    if (isOwnWord) return end - begin >= STALE_CLAIM_MS;
    // Rule 5: followers go on naming a leader that has stopped, until they time out.
    const last = leaderships[index - 1];
    return !(cutOff && last?.uuid === uuid && last.wentDown && end < (last.end ?? 0) + NOTICE_MS);
  });
}

/** Joins the parts of a leadership that was split because the source lost sight of the leader. */
function joinedLeaderships(parts: readonly Leadership[]): readonly Leadership[] {
  const joined: Leadership[] = [];
  for (const part of parts) {
    const index = part.continues ? joined.findLastIndex(({ uuid }) => uuid === part.uuid) : -1;
    const first = joined[index];
    if (first === undefined) {
      joined.push(part);
    } else if ((part.end ?? Infinity) - part.begin >= STALE_CLAIM_MS) {
      const { hasReturned: _returned, beganUnseen: _unseen, ...end } = part;
      const { begin, beganUnseen, hasReturned } = first;
      joined[index] = {
        ...end,
        begin,
        ...(beganUnseen && { beganUnseen }),
        ...(hasReturned && { hasReturned }),
      };
    }
  }

  return joined;
}

function explainedElections({ explanations, nameOf }: RecordingHistory): readonly ReportElection[] {
  const elections = explanations.list.filter(({ type }) => type === "election");
  return elections.map((each) => {
    const { at, term, node, voters, reason = CAUSE_UNKNOWN, confidence, evidence, tries } = each;
    const winner = node && nameOf(node);
    const candidates = each.candidates.map(nameOf);
    const votes = winner
      ? voters.map((from) => ({ from: nameOf(from), for: winner, granted: true }))
      : [];
    const { firstSeen } = each;
    return { at, firstSeen, term, candidates, votes, winner, reason, confidence, evidence, tries };
  });
}

function observedElections(
  recording: RecordingHistory,
  { elections }: Account,
): readonly ReportElection[] {
  const { nameOf } = recording;
  const votesByTerm = groupBy(recording.votes.values(), ({ term }): number | undefined => term);

  return elections
    .filter(wasWatched)
    .map(({ incident, from, to = from, leadership, winner, lost }) => {
      const { begin, end } = incident;
      const candidacies = "candidacies" in incident ? incident.candidacies : [];
      const group = { incidents: [incident], begin, end };
      const isVague =
        lost === undefined ||
        ["stepped down", "was demoted", "went out of sight"].includes(lost.how);
      const isKnown = !isVague || "transferredTo" in (lost ?? incident);

      return {
        // A node that is cut off may have asked for votes long before the leader was lost.
        at: Math.max(winner === undefined ? begin : from, candidacies[0]?.at ?? to),
        ...(lost && { causedAt: lost.askedAt ?? lost.at ?? begin }),
        term: leadership?.term,
        candidates: [...new Set(candidacies.map(({ uuid }) => uuid))].filter(Boolean).map(nameOf),
        votes: (votesByTerm.get(leadership?.term) ?? []).map((vote) => ({
          from: nameOf(vote.from),
          for: nameOf(vote.for),
          granted: vote.granted,
        })),
        winner: winner && nameOf(winner),
        ...(incident.type === "leaderless" && { rounds: incident.rounds }),
        ...(lost && incident.beganUnseen && { isCauseOlder: true }),
        reason: kindOf(incident).sentence(incident, {
          now: end ?? begin,
          isSilent: true,
          omitsWin: true,
          nameOf,
          group,
        }),
        confidence: lost?.isProbable ? "probable" : isKnown ? "proven" : "unknown",
        evidence: [],
      };
    });
}

/** When a leader was deposed, if that was after it had lost its majority, and before the next one led. */
export function lateDeposalOf(
  { uuid, end = instant(Infinity) }: Leadership,
  next: Leadership | undefined,
  elections: readonly Election[],
): Instant | undefined {
  return elections
    .flatMap(({ lost }) => (lost?.uuid === uuid && lost.deposedBy ? lost.deposedBy.at : []))
    .find((at) => at > end + LATE_REPORT_MS && at <= (next?.begin ?? Infinity));
}
