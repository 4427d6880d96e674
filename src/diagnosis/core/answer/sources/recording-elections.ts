/** Lists the elections in a recording: as its source explains them, or else as the page does. */
import { groupBy } from "../../../../core/base/index.ts";
import {
  type Election,
  type Leadership,
  electionsOf,
} from "../../../../core/history/fold/index.ts";
import { CAUSE_UNKNOWN, groupSentence } from "../../../../core/history/incidents/index.ts";
import { originTraits } from "../../../../core/stream/protocol/index.ts";
import type { ReportElection } from "../report.ts";
import type { RecordingHistory } from "./recording-history.ts";
import { NOTICE_MS } from "../../logs/index.ts";

export function electionsIn(recording: RecordingHistory): readonly ReportElection[] {
  const explained = explainedElections(recording);
  const keyOf = ({ term, winner }: ReportElection): string => `${term} ${winner}`;
  const keys = new Set(explained.map(keyOf));
  const observed = recording.isOfLogs ? [] : observedElections(recording);
  return [...explained, ...observed.filter((election) => !keys.has(keyOf(election)))].toSorted(
    (a, b) => a.at - b.at,
  );
}

/** A leader that was frozen or cut off learns of its successor within this time. */
const STALE_CLAIM_MS = 1_000;

/** By their beginnings, without the stale claims of a leader that was lost, or of its followers. */
export function leadershipsIn({ history }: RecordingHistory): readonly Leadership[] {
  const leaderships = wholeReigns(history.read().leaderships.list).toSorted(
    (a, b) => a.begin - b.begin,
  );
  const isOwnWord = originTraits(history.observer.cluster.origin).hasMemberReports;
  return leaderships.filter(({ uuid, hasReturned, term, begin, end = Infinity, cutOff }, index) => {
    if (!hasReturned || term === undefined) return true;
    if (isOwnWord) return end - begin >= STALE_CLAIM_MS;
    // Rule 5: followers go on naming a leader that has stopped, until they time out.
    const last = leaderships[index - 1];
    return !(cutOff && last?.uuid === uuid && last.wentDown && end < (last.end ?? 0) + NOTICE_MS);
  });
}

/** Joins the parts of each reign that a daemon's view has lost sight of in between. */
function wholeReigns(parts: readonly Leadership[]): readonly Leadership[] {
  const reigns: Leadership[] = [];
  for (const part of parts) {
    const index = part.continues ? reigns.findLastIndex(({ uuid }) => uuid === part.uuid) : -1;
    const first = reigns[index];
    if (first === undefined) reigns.push(part);
    else if ((part.end ?? Infinity) - part.begin >= STALE_CLAIM_MS) {
      const { hasReturned: _returned, beganUnseen: _unseen, ...end } = part;
      const { begin, beganUnseen, hasReturned } = first;
      reigns[index] = {
        ...end,
        begin,
        ...(beganUnseen && { beganUnseen }),
        ...(hasReturned && { hasReturned }),
      };
    }
  }
  return reigns;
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
    return { at, term, candidates, votes, winner, reason, confidence, evidence, tries };
  });
}

function observedElections(recording: RecordingHistory): readonly ReportElection[] {
  const { nameOf } = recording;
  const { ongoing } = recording.history.read();
  const votesByTerm = groupBy(recording.votes.values(), ({ term }): number | undefined => term);
  return electionsOf(leadershipsIn(recording), [...recording.outages, ...ongoing]).map(
    (election) => {
      const { at, leadership, candidates, isCauseKnown } = election;
      return {
        at,
        term: leadership?.term,
        candidates: candidates.map(nameOf),
        votes: (votesByTerm.get(leadership?.term) ?? []).map((vote) => ({
          from: nameOf(vote.from),
          for: nameOf(vote.for),
          granted: vote.granted,
        })),
        winner: leadership && nameOf(leadership.uuid),
        reason: reasonOf(election, recording),
        confidence: isCauseKnown ? "proven" : "unknown",
        evidence: [],
      };
    },
  );
}

function reasonOf(
  { incident, leadership, downLeader }: Election,
  { nameOf, findings }: RecordingHistory,
): string {
  if (incident !== undefined) {
    const { begin, end } = incident;
    // Heartbeats are not stored, so lost ones explain nothing here.
    const context = {
      now: end ?? begin,
      isSilent: true,
      nameOf,
      wasSplitOff: findings.detectors.splits.wasSplitOff,
    };
    return groupSentence({ incidents: [incident], begin, end }, context);
  }
  const winner = nameOf(leadership?.uuid ?? "");
  return downLeader === undefined
    ? `${winner} became leader. ${CAUSE_UNKNOWN}`
    : `${nameOf(downLeader)} went down while it was leader. ${winner} was elected.`;
}
