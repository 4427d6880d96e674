/**
 * Finds the exporter whose *past* (its record of recent elections) contains the votes of the last
 * election. An exporter that was cut off during that election knows only who won.
 */
import { decode, electionKindOf } from "#viewer/core/protocol/index.ts";
import type { Past } from "#viewer/core/relay/index.ts";
import { type ExporterStream, reportsIn, roleOf } from "./exporter-stream.ts";

interface Terms {
  /** The lowest term that any member had during the past. */
  first: number;
  /** The terms in which votes were asked for. */
  readonly voted: Set<number>;
}

const termsByPast = new WeakMap<Past, Terms>();

function termsOf(past: Past): Terms {
  const known = termsByPast.get(past);
  if (known !== undefined) return known;

  const terms: Terms = { first: Infinity, voted: new Set() };
  for (const each of past.frames.flatMap(({ wire }) => decode(wire))) {
    if (!each.ok) continue;
    const message = each.value;
    for (const { raft } of reportsIn(message)) {
      terms.first = Math.min(terms.first, raft?.term ?? Infinity);
    }
    if (message.type !== "event" || electionKindOf(message.details) !== "request") continue;
    const term = message.payload?.["term"];
    if (typeof term === "number") terms.voted.add(term);
  }

  termsByPast.set(past, terms);
  return terms;
}

/** The leader of the newest term that any of the streams reports. */
function lastWinner(streams: readonly ExporterStream[]) {
  return streams
    .flatMap(({ nodes }) => [...nodes.values()].filter((node) => roleOf(node) === "leader"))
    .flatMap(({ uuid, raft }) => (raft?.term === undefined ? [] : { uuid, term: raft.term }))
    .toSorted((a, b) => b.term - a.term)[0];
}

/**
 * Finds the first stream that hears a majority, and whose past has the vote requests of the current
 * leader's term.
 */
export function streamWithLastElection(
  streams: readonly ExporterStream[],
): ExporterStream | undefined {
  const winner = lastWinner(streams);
  return streams.find(
    ({ past, isInMinority }) =>
      winner && past && !isInMinority && termsOf(past).voted.has(winner.term),
  );
}

/**
 * Returns the leader's uuid if its exporter should be asked for the votes of its election.
 * `watched` is the primary exporter (see `merger.ts`). We ask if its past is still to be shown and
 * reaches back to before the election, but no open stream has the votes.
 */
export function winnerOfMissedElection(
  watched: ExporterStream,
  streams: readonly ExporterStream[],
): string | undefined {
  if (watched.past === undefined) return undefined;
  const winner = lastWinner(streams);
  if (winner === undefined || streams.some(({ own }) => own === winner.uuid)) return undefined;
  const isMissed =
    termsOf(watched.past).first < winner.term && streamWithLastElection(streams) === undefined;
  return isMissed ? winner.uuid : undefined;
}
