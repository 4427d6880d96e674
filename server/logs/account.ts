/** Elections and leaders as `history` prints them, of logs and of recordings alike. */
import { displayText } from "../../src/core/base/index.ts";
import type { Explanation } from "../../src/core/stream/protocol/index.ts";

/** Members go by their names. */
export interface AccountElection {
  readonly at: number;
  readonly term?: number | undefined;
  readonly candidates: readonly string[];
  readonly votes: readonly {
    readonly from: string;
    readonly for: string;
    readonly granted: boolean;
  }[];
  readonly winner?: string | undefined;
  readonly reason: string;
  readonly confidence: Explanation["confidence"];
  readonly evidence: Explanation["evidence"];
}

export interface AccountLeader {
  readonly name: string;
  readonly term?: number | undefined;
  /** After the term: “ (in its own one-member cluster)”. */
  readonly remark?: string;
  /** “10:00:01.206 to the end of the logs”. */
  readonly span: string;
}

export type WriteTime = (at: number) => string;

const SENTENCE_LIMIT = 1_000;

export const isoTime: WriteTime = (at) => new Date(Math.round(at)).toISOString();

/** The days of these Unix times, and how to write one: with its day only if there are several. */
export function daysOf(times: readonly number[]): {
  readonly days: string;
  readonly time: WriteTime;
} {
  const days = new Set(times.map((at) => new Date(at).toISOString().slice(0, 10)));
  const time: WriteTime = (at) =>
    isoTime(at)
      .slice(days.size > 1 ? 0 : 11, 23)
      .replace("T", " ");
  return { days: [...days].join(" and "), time };
}

export function electionLines(election: AccountElection, time: WriteTime): readonly string[] {
  const { at, term, candidates, votes, winner, reason, evidence } = election;
  const inTerm = term === undefined ? "" : ` in term ${term}`;
  const voters = votes
    .filter((vote) => vote.granted && vote.for === winner)
    .map(({ from }) => from);
  const withVotes = voters.length === 0 ? "" : `, with the votes of ${voters.join(", ")}`;
  const stood = candidates.length === 0 ? "" : ` Candidates: ${candidates.join(", ")}.`;
  const result =
    winner === undefined
      ? `No winner was logged${inTerm}.${stood}`
      : `${winner} won${inTerm}${withVotes}.`;
  const indent = " ".repeat(time(at).length + 2);
  return [
    "",
    `${time(at)}  ${displayText(reason, SENTENCE_LIMIT)}`,
    ...[...evidence.map(placeText), result].map((line) => `${indent}${line}`),
  ];
}

export function leaderLine({ name, term, remark = "", span }: AccountLeader): string {
  return `  ${name}${term === undefined ? "" : `, term ${term}`}${remark}: ${span}`;
}

type Place = Explanation["evidence"][number];

/** As editors and terminals open it. */
export function placeText({ file, line, isObject }: Place): string {
  return `${displayText(file, SENTENCE_LIMIT)}${isObject ? ", object " : ":"}${line}`;
}

export function placeJson({ file, line, isObject }: Place): object {
  return isObject ? { file, object: line } : { file, line };
}
