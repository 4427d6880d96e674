/** Explains a history's elections and members, in a form that messages carry to other pages. */
import { extended, groupBy } from "#viewer/core/base/index.ts";
import type { Explanation } from "#viewer/core/protocol/index.ts";
import { withoutRepeats } from "../history/elections.ts";
import { firstLeadershipFrom, firstFrom, justAfter } from "../history/fact-index.ts";
import type {
  LogElection,
  LogHistory,
  MemberEvent,
  LogLeadership,
} from "../history/log-history.ts";
import { failedAmong } from "../history/attempts.ts";
import { type TimedMessage, mapChanges } from "./to-recording.ts";
import { placesOf } from "../causes/evidence.ts";
import { aroundTrouble, frequentWarnings } from "../causes/unexplained.ts";
import { lineKey } from "../read/log-fact.ts";

const WARNINGS_ON_A_CARD = 2;
/** Only this many of the latest elections get warnings, since each search reads all warnings. */
const SEARCHES = 20;
/** How many of the following leaderships are searched for an election's winner. */
const WINNERS_TRIED = 10;

/**
 * Explains elections and member events, sorted by time. An event that is already cited as an
 * election's reason is left out.
 */
export function explanationsOf(history: LogHistory): readonly Explanation[] {
  const uncited = new Set(history.events.flatMap(({ evidence }) => evidence.map(lineKey)));
  for (const { evidence } of history.elections) {
    for (const place of evidence) uncited.delete(lineKey(place));
  }

  const events = history.events.filter(
    ({ type, evidence }) =>
      type !== "started" && evidence.every((place) => uncited.has(lineKey(place))),
  );

  const leaderships = history.leaders.filter(({ isAlone }) => !isAlone);
  const unwon = history.attempts.filter(({ outcome }) => outcome !== "won" && outcome !== "lost");

  const all: Explanation[] = [
    ...withoutRepeats(history.elections).map((election, index, kept) => {
      const first = index === 0 ? 0 : firstFrom(unwon, election.at);
      const own = unwon.slice(first, firstFrom(unwon, kept[index + 1]?.at ?? Infinity));
      const told = ofElection(election, leaderships, history);
      if (own.length === 0 && (election.winner || history.attempts.length === 0)) return told;
      return { ...told, tries: { all: own.length, failed: failedAmong(own) } };
    }),
    ...events.map((event) => ofEvent(event, history)),
  ].toSorted((a, b) => a.at - b.at);
  for (const [id, same] of groupBy(all, (each) => each.id)) {
    same.slice(1).forEach((each, place) => Object.assign(each, { id: `${id} ${place + 2}` }));
  }

  // Add warnings to unexplained elections, except the first win in the logs, which is normal.
  const open = all.filter((each) => each.confidence === "unknown" && (!each.node || each.before));
  for (const each of open.slice(-SEARCHES)) {
    const warnings = frequentWarnings(history, aroundTrouble(each.at, each.until ?? each.at))
      .filter(({ outsider }) => outsider === undefined)
      .slice(0, WARNINGS_ON_A_CARD)
      .map(({ file, line, text, level, count }) => ({ file, line, text, level, count }));
    if (warnings.length > 0) Object.assign(each, { warnings });
  }

  return all;
}

/** Explains one election. `leaderships` must be sorted by time. */
function ofElection(
  election: LogElection,
  leaderships: readonly LogLeadership[],
  history: LogHistory,
): Explanation {
  const { at, term, candidates, votes, winner, reason, confidence, evidence } = election;
  const next = firstLeadershipFrom(leaderships, at);
  const before = leaderships[next - 1]?.leader;
  const isWon = (leadership: LogLeadership): boolean =>
    leadership.leader === winner && leadership.term === term;
  const leadership = leaderships.slice(next, next + WINNERS_TRIED).find(isWon);
  const voters = votes.filter((vote) => vote.granted && vote.for === winner);

  return {
    id: `election ${term ?? winner?.name ?? ""} ${Math.round(at)}`,
    type: "election",
    at,
    ...(leadership !== undefined && { until: leadership.from }),
    ...(winner !== undefined && { node: winner.name }),
    ...(election.firstSeen && { firstSeen: true }),
    ...(term !== undefined && { term }),
    ...(before !== undefined && { before: before.name }),
    candidates: candidates.map(({ name }) => name),
    voters: voters.map(({ from }) => from.name),
    reason,
    confidence,
    evidence: placesOf(evidence, history),
  };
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

/** Attaches each explanation to the first node change at or after its time. */
export function explained(
  messages: Iterable<TimedMessage>,
  explanations: readonly Explanation[],
): Generator<TimedMessage> {
  let next = 0;
  return mapChanges(messages, (timed, nextAt) => {
    const { at, message } = timed;
    const first = next;
    next = Math.max(first, firstFrom(explanations, nextAt === Infinity ? nextAt : justAfter(at)));
    if (next === first) return timed;
    return { at, message: extended(message, { explanations: explanations.slice(first, next) }) };
  });
}
