/** Lists the elections in a recording: as its source explains them, or else as the page does. */
import { groupBy } from "../../src/core/base/index.ts";
import type { Tenure } from "../../src/core/history/fold/index.ts";
import {
  CAUSE_UNKNOWN,
  type Incident,
  type LeaderlessIncident,
  groupSentence,
} from "../../src/core/history/incidents/index.ts";
import type { AccountElection } from "../logs/account.ts";
import type { RecordingHistory } from "./recording-history.ts";

type Cause = Pick<AccountElection, "at" | "reason" | "confidence"> & {
  readonly candidates?: readonly string[];
};

export function electionsIn(recording: RecordingHistory): readonly AccountElection[] {
  const explained = explainedElections(recording);
  const keyOf = ({ term, winner }: AccountElection): string => `${term} ${winner}`;
  const keys = new Set(explained.map(keyOf));
  const observed = recording.isOfLogs ? [] : observedElections(recording);
  return [...explained, ...observed.filter((election) => !keys.has(keyOf(election)))].toSorted(
    (a, b) => a.at - b.at,
  );
}

/** By their beginnings. */
export function tenuresIn({ history }: RecordingHistory): readonly Tenure[] {
  return history.read().tenures.list.toSorted((a, b) => a.begin - b.begin);
}

function explainedElections({
  explanations,
  nameOf,
}: RecordingHistory): readonly AccountElection[] {
  return explanations.list
    .filter(({ type }) => type === "election")
    .map(({ at, term, node, candidates, voters, reason = CAUSE_UNKNOWN, confidence, evidence }) => {
      const winner = node === undefined ? undefined : nameOf(node);
      const votes =
        winner === undefined
          ? []
          : voters.map((from) => ({ from: nameOf(from), for: winner, granted: true }));
      return {
        at,
        term,
        candidates: candidates.map(nameOf),
        votes,
        winner,
        reason,
        confidence,
        evidence,
      };
    });
}

function observedElections(recording: RecordingHistory): readonly AccountElection[] {
  const { nameOf } = recording;
  const ongoing = recording.history.read().incidents.filter(({ end }) => end === undefined);
  const incidents = [...recording.outages, ...ongoing];
  const leaderless = incidents.filter((incident) => incident.type === "leaderless");
  const unmatched = new Map(leaderless.map((each) => [`${each.end} ${each.winner}`, each]));
  const overlaps = new Map(
    incidents.filter((each) => each.type === "two-leaders").map((each) => [each.begin, each]),
  );
  const votesByTerm = groupBy(
    [...recording.votes.values()],
    ({ term }): number | undefined => term,
  );
  const electionOf = (
    { at, candidates = [], ...why }: Cause,
    { uuid, term }: Partial<Tenure> = {},
  ): AccountElection => ({
    at,
    term,
    candidates,
    votes: (votesByTerm.get(term) ?? []).map((vote) => ({
      from: nameOf(vote.from),
      for: nameOf(vote.for),
      granted: vote.granted,
    })),
    winner: uuid === undefined ? undefined : nameOf(uuid),
    ...why,
    evidence: [],
  });
  const won = tenuresIn(recording).flatMap((tenure, index, tenures) => {
    const { uuid, begin: at } = tenure;
    const incident = unmatched.get(`${at} ${uuid}`);
    if (!wasElected(tenure, incident)) return [];
    unmatched.delete(`${at} ${uuid}`);
    if (incident !== undefined) return electionOf(ofLeaderless(incident, recording), tenure);
    // No time without a leader is seen between two polls, or while a node's role is unknown.
    const before = tenures[index - 1];
    if (before?.wentDown === true && (before.end ?? Infinity) <= at) {
      const [old, next] = [nameOf(before.uuid), nameOf(uuid)];
      const reason = `${old} went down while it was leader. ${next} was elected.`;
      return electionOf({ at, reason, confidence: "proven" }, tenure);
    }
    const overlap = overlaps.get(at);
    const reason =
      overlap === undefined
        ? `${nameOf(uuid)} became leader. ${CAUSE_UNKNOWN}`
        : sentenceOf(overlap, recording);
    const confidence = overlap?.transferredTo === uuid ? "proven" : "unknown";
    return electionOf({ at, reason, confidence }, tenure);
  });
  const undecided = [...unmatched.values()].filter(({ candidacies }) => candidacies.length > 0);
  return [...won, ...undecided.map((incident) => electionOf(ofLeaderless(incident, recording)))];
}

/** A leader that is only seen for the first time, or seen again, has won nothing then. */
function wasElected(
  { uuid, beganUnseen, hasReturned }: Tenure,
  incident: LeaderlessIncident | undefined,
): boolean {
  if (incident?.candidacies.some((candidacy) => candidacy.uuid === uuid) === true) return true;
  return hasReturned !== true && (beganUnseen !== true || incident !== undefined);
}

function ofLeaderless(incident: LeaderlessIncident, recording: RecordingHistory): Cause {
  const { lost, candidacies, begin, end = begin } = incident;
  const isReported =
    lost !== undefined && (lost.how !== "stepped down" || lost.transferredTo !== undefined);
  const uuids = [...new Set(candidacies.map(({ uuid }) => uuid))].filter((uuid) => uuid !== "");
  return {
    at: candidacies[0]?.at ?? end,
    candidates: uuids.map(recording.nameOf),
    reason: sentenceOf(incident, recording),
    confidence: isReported ? "proven" : "unknown",
  };
}

/** Heartbeats are not stored, so lost ones explain nothing here. */
function sentenceOf(incident: Incident, { nameOf }: RecordingHistory): string {
  const { begin, end } = incident;
  return groupSentence(
    { incidents: [incident], begin, end },
    { now: end ?? begin, isSilent: true, nameOf },
  );
}
