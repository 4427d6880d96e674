/**
 * Explains the elections and members of a history, in a form that messages carry to other pages.
 */
import { extended } from "../../base/index.ts";
import type { Explanation } from "../../stream/protocol/index.ts";
import { withoutRepeats } from "../history/elections.ts";
import { firstReignFrom } from "../history/fact-index.ts";
import type { LogElection, LogHistory, MemberEvent, Reign } from "../history/log-history.ts";
import type { LinePlace } from "../read/log-reader.ts";
import { type TimedMessage, mapChanges } from "./to-recording.ts";
import { withWarnings } from "./election-warnings.ts";

/** In the order of time. What is the reason of an election is not explained again. */
export function explanationsOf(history: LogHistory): readonly Explanation[] {
  const keyOf = ({ file, line }: LinePlace): string => `${line} ${file}`;
  const uncited = new Set(history.events.flatMap(({ evidence }) => evidence.map(keyOf)));
  for (const { evidence } of history.elections)
    for (const place of evidence) uncited.delete(keyOf(place));
  const events = history.events.filter(
    ({ type, evidence }) =>
      type !== "started" && evidence.every((place) => uncited.has(keyOf(place))),
  );
  const counts = new Map<string, number>();
  const numbered = (explanation: Explanation): Explanation => {
    const count = (counts.get(explanation.id) ?? 0) + 1;
    counts.set(explanation.id, count);
    return count === 1 ? explanation : { ...explanation, id: `${explanation.id} ${count}` };
  };
  const reigns = history.leaders.filter(({ isAlone }) => !isAlone);
  const all = [
    ...withoutRepeats(history.elections).map((election) => ofElection(election, reigns, history)),
    ...events.map((event) => ofEvent(event, history)),
  ];
  return withWarnings(all.toSorted((a, b) => a.at - b.at).map(numbered), history);
}

/** `reigns`: in the order of time. */
function ofElection(
  election: LogElection,
  reigns: readonly Reign[],
  history: LogHistory,
): Explanation {
  const { at, term, candidates, votes, winner, reason, confidence, evidence } = election;
  const next = firstReignFrom(reigns, at);
  const before = reigns[next - 1]?.leader;
  const isWon = (reign: Reign): boolean => reign.leader === winner && reign.term === term;
  const won = winner === undefined ? -1 : indexFrom(reigns, next, isWon);
  const reign = reigns[won];
  const voters = votes.filter((vote) => vote.granted && vote.for === winner);
  return {
    id: `election ${term ?? winner?.name ?? ""} ${Math.round(at)}`,
    type: "election",
    at,
    ...(reign !== undefined && { until: reign.from }),
    ...(winner !== undefined && { node: winner.name }),
    ...(term !== undefined && { term }),
    ...(before !== undefined && { before: before.name }),
    candidates: candidates.map(({ name }) => name),
    voters: voters.map(({ from }) => from.name),
    reason,
    confidence,
    evidence: placesOf(evidence, history),
  };
}

/** An election is won before so many others are. */
const WINNERS_TRIED = 10;

function indexFrom<T>(list: readonly T[], from: number, isIt: (item: T) => boolean): number {
  for (let index = from; index < Math.min(list.length, from + WINNERS_TRIED); index += 1) {
    const item = list[index];
    if (item !== undefined && isIt(item)) return index;
  }
  return -1;
}

function ofEvent({ type, member, at, until, evidence }: MemberEvent, history: LogHistory) {
  return {
    id: `${type} ${member.name} ${Math.round(until ?? at)}`,
    type,
    at,
    ...(until !== undefined && { until }),
    node: member.name,
    candidates: [],
    voters: [],
    confidence: type === "lost-contact" ? "probable" : "proven",
    evidence: placesOf(evidence, history),
  } satisfies Explanation;
}

export function placesOf(
  evidence: readonly LinePlace[],
  { objectFiles }: LogHistory,
): Explanation["evidence"] {
  return evidence.map(({ file, line }) =>
    objectFiles.has(file) ? { file, line, isObject: true } : { file, line },
  );
}

/** Each goes with the first change of a node at its time or later. */
export function explained(
  messages: Iterable<TimedMessage>,
  explanations: readonly Explanation[],
): Generator<TimedMessage> {
  let next = 0;
  return mapChanges(messages, (timed, nextAt) => {
    const { at, message } = timed;
    const first = next;
    const until = nextAt === Infinity ? Infinity : at;
    while (next < explanations.length && (explanations[next]?.at ?? 0) <= until) next += 1;
    return next === first
      ? timed
      : { at, message: extended(message, { explanations: explanations.slice(first, next) }) };
  });
}
