/** The history of a recording, for a terminal and as JSON. Documented in docs/commands.md. */
import { displayText } from "../../src/core/base/index.ts";
import type { Explanation } from "../../src/core/stream/protocol/index.ts";
import { type StreamElection, nameIn } from "./stream-elections.ts";
import type { StreamReader } from "./stream-reader.ts";

const SENTENCE_LIMIT = 1_000;

/** Undefined if the recording does not say when it began. */
function isoTime(start: number | undefined, at: number): string | undefined {
  const date = new Date(Math.round((start ?? Number.NaN) + at));
  return Number.isNaN(date.getTime()) ? undefined : date.toISOString();
}

function unlessEmpty<T>(list: readonly T[] = []): readonly T[] | undefined {
  return list.length > 0 ? list : undefined;
}

function placesOf(evidence: Explanation["evidence"] = []): readonly object[] | undefined {
  return unlessEmpty(evidence)?.map(({ file, line, isObject }) =>
    isObject ? { file, object: line } : { file, line },
  );
}

/** JSON leaves out what is undefined. */
export function streamJson(stream: StreamReader, elections: readonly StreamElection[]): object {
  const name = (uuid: string): string => nameIn(stream, uuid);
  const time = (key: string, at: number | undefined): object => {
    if (at === undefined) return {};
    const iso = isoTime(stream.start, at);
    return iso === undefined ? { [`${key}Ms`]: Math.round(at) } : { [key]: iso };
  };
  return {
    members: [...stream.names.keys()].map((uuid) => ({ name: name(uuid) })),
    leaders: stream.leaders.map(({ uuid, term, from, until, isFirstSeen, isLastSeen = false }) => ({
      name: name(uuid),
      term,
      ...time("from", from),
      ...time("until", until),
      firstSeen: isFirstSeen || undefined,
      lastSeen: isLastSeen || undefined,
    })),
    elections: elections.map(
      ({ at, term, candidates, votes, winner, reason, confidence, evidence }) => ({
        ...time("at", at),
        term,
        candidates: unlessEmpty(candidates)?.map(name),
        votes: unlessEmpty(votes)?.map((vote) => ({
          ...vote,
          from: name(vote.from),
          for: name(vote.for),
        })),
        winner: winner === undefined ? undefined : name(winner),
        reason,
        confidence,
        evidence: placesOf(evidence),
      }),
    ),
    unread: stream.unread,
  };
}

export function streamLines(
  stream: StreamReader,
  elections: readonly StreamElection[],
): readonly string[] {
  const { start, leaders, unread } = stream;
  const names = (uuids: readonly string[]): string =>
    uuids.map((uuid) => nameIn(stream, uuid)).join(", ");
  const time = (at: number): string =>
    isoTime(start, at)?.slice(0, -1).replace("T", " ") ?? `${(at / 1_000).toFixed(3)} s`;
  const lines = [
    isoTime(start, 0) === undefined ? "The recording has no time of day." : "Times are in UTC.",
  ];
  if (elections.length === 0) lines.push("", "No election was seen.");
  for (const {
    at,
    term,
    candidates = [],
    votes = [],
    winner,
    reason,
    evidence = [],
  } of elections) {
    const indent = " ".repeat(time(at).length + 2);
    lines.push("", `${time(at)}  ${displayText(reason, SENTENCE_LIMIT)}`);
    for (const { file, line, isObject } of evidence)
      lines.push(
        `${indent}${displayText(file, SENTENCE_LIMIT)}${isObject ? ", object " : ":"}${line}`,
      );
    const inTerm = term === undefined ? "" : ` in term ${term}`;
    const voters = votes
      .filter((vote) => vote.granted && vote.for === winner)
      .map(({ from }) => from);
    const votesOf = voters.length === 0 ? "" : `, with the votes of ${names(voters)}`;
    const stood = candidates.length === 0 ? "" : `: ${names(candidates)} stood`;
    lines.push(
      winner === undefined
        ? `${indent}Nobody is known to have won${inTerm}${stood}.`
        : `${indent}${names([winner])} won${inTerm}${votesOf}.`,
    );
  }
  lines.push("", leaders.length === 0 ? "No leader was seen." : "Leaders:");
  for (const { uuid, term, from, until, isFirstSeen, isLastSeen = false } of leaders) {
    const begin = `${time(from)}${isFirstSeen ? " or earlier" : ""}`;
    const end =
      until === undefined ? "the last message" : `${time(until)}${isLastSeen ? " or later" : ""}`;
    lines.push(
      `  ${names([uuid])}${term === undefined ? "" : `, term ${term}`}: ${begin} to ${end}`,
    );
  }
  if (unread > 0)
    lines.push("", "Some lines or messages can't be read: raftglass check lists them.");
  return lines;
}
