/** Lists the elections in a recording: as its source explains them, or else as the page does. */
import { displayText } from "../../src/core/base/index.ts";
import {
  type Incident,
  type LeaderlessIncident,
  groupIncidents,
  groupSentence,
} from "../../src/core/history/incidents/index.ts";
import type { Explanation } from "../../src/core/stream/protocol/index.ts";
import type { Leadership, StreamReader, StreamVote } from "./stream-reader.ts";

/** Nodes go by their uuids. */
export interface StreamElection {
  readonly at: number;
  readonly term?: number | undefined;
  readonly candidates?: readonly string[];
  readonly votes?: readonly StreamVote[] | undefined;
  readonly winner?: string | undefined;
  readonly reason: string;
  readonly confidence: Explanation["confidence"];
  readonly evidence?: Explanation["evidence"];
}

const UNKNOWN = "Why is not known.";

export function nameIn({ names }: StreamReader, uuid: string): string {
  return names.get(uuid) ?? displayText(uuid);
}

export function streamElections(
  stream: StreamReader,
  incidents: readonly Incident[],
): readonly StreamElection[] {
  const explained = explainedElections(stream);
  const keyOf = ({ term, winner }: StreamElection): string => `${term} ${winner}`;
  const keys = new Set(explained.map(keyOf));
  const observed = stream.isOfLogs ? [] : observedElections(stream, incidents);
  return [...explained, ...observed.filter((election) => !keys.has(keyOf(election)))].toSorted(
    (a, b) => a.at - b.at,
  );
}

function explainedElections({ explanations, start }: StreamReader): readonly StreamElection[] {
  if (start === undefined) return [];
  return [...explanations.values()]
    .filter(({ type }) => type === "election")
    .map(({ at, node, voters, reason = UNKNOWN, ...rest }) => ({
      ...rest,
      at: at - start,
      winner: node,
      votes: node === undefined ? [] : voters.map((from) => ({ from, for: node, granted: true })),
      reason,
    }));
}

function observedElections(
  stream: StreamReader,
  incidents: readonly Incident[],
): readonly StreamElection[] {
  const leaderless = incidents.filter((incident) => incident.type === "leaderless");
  const unmatched = new Map(leaderless.map((each) => [`${each.end} ${each.winner}`, each]));
  const overlaps = new Map(
    incidents.filter((each) => each.type === "two-leaders").map((each) => [each.begin, each]),
  );
  const votes = votesByTerm(stream);
  const won = stream.leaders.flatMap((leader, index): readonly StreamElection[] => {
    const { uuid, term, from } = leader;
    const incident = unmatched.get(`${from} ${uuid}`);
    if (!wasElected(leader, incident)) return [];
    unmatched.delete(`${from} ${uuid}`);
    const result = { term, winner: uuid, votes: votes.get(term) };
    if (incident !== undefined) return [{ ...ofLeaderless(incident, stream), ...result }];
    // No time without a leader is seen between two polls, or while a node's role is unknown.
    const before = stream.leaders[index - 1];
    if (before?.wentDown === true && (before.until ?? Infinity) <= from) {
      const [old, next] = [nameIn(stream, before.uuid), nameIn(stream, uuid)];
      const reason = `${old} went down while it was leader. ${next} was elected.`;
      return [{ at: from, reason, confidence: "proven", ...result }];
    }
    const overlap = overlaps.get(from);
    const reason =
      overlap === undefined
        ? `${nameIn(stream, uuid)} became leader. ${UNKNOWN}`
        : sentenceOf(overlap, stream);
    return [
      {
        at: from,
        reason,
        confidence: overlap?.transferredTo === uuid ? "proven" : "unknown",
        ...result,
      },
    ];
  });
  const undecided = [...unmatched.values()].filter(({ candidacies }) => candidacies.length > 0);
  return [...won, ...undecided.map((incident) => ofLeaderless(incident, stream))];
}

/** A leader that is only seen for the first time, or seen again, has won nothing then. */
function wasElected(
  { uuid, isFirstSeen, hasReturned }: Leadership,
  incident: LeaderlessIncident | undefined,
): boolean {
  if (incident?.candidacies.some((candidacy) => candidacy.uuid === uuid) === true) return true;
  return !hasReturned && (!isFirstSeen || incident !== undefined);
}

function votesByTerm({ votes }: StreamReader): ReadonlyMap<number | undefined, StreamVote[]> {
  const byTerm = new Map<number, StreamVote[]>();
  for (const { term, ...vote } of votes.values()) {
    if (!byTerm.has(term)) byTerm.set(term, []);
    byTerm.get(term)?.push(vote);
  }
  return byTerm;
}

function ofLeaderless(incident: LeaderlessIncident, stream: StreamReader): StreamElection {
  const { lost, candidacies, begin, end = begin } = incident;
  const isReported =
    lost !== undefined && (lost.how !== "stepped down" || lost.transferredTo !== undefined);
  return {
    at: candidacies[0]?.at ?? end,
    candidates: [...new Set(candidacies.map(({ uuid }) => uuid))].filter((uuid) => uuid !== ""),
    reason: sentenceOf(incident, stream),
    confidence: isReported ? "proven" : "unknown",
  };
}

function sentenceOf(incident: Incident, stream: StreamReader): string {
  const [group] = groupIncidents([incident]);
  if (group === undefined) return UNKNOWN;
  return groupSentence(group, {
    now: incident.end ?? incident.begin,
    isSilent: true,
    nameOf: (uuid) => nameIn(stream, uuid),
    // Heartbeats are not stored, so lost ones explain nothing here.
    lossesOf: () => ({ lost: 0, total: 0 }),
  });
}
