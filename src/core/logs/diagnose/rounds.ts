/** Counts the elections that failed in a time without a majority. */
import { tryCount } from "../history/election-runs.ts";
import { firstFrom } from "../history/fact-index.ts";
import type { TimedSign } from "../history/log-history.ts";
import type { Course } from "./course.ts";
import { countIn } from "./evidence.ts";
import { WIN_MS } from "./leader-loss.ts";

/** Members that are stopped together go down within this time. */
export const TOGETHER_MS = 2_000;
/** A candidate whose last entry is so many terms old has tried for longer than its log shows. */
const STALE_TERMS = 100;

export interface Span {
  readonly from: number;
  readonly until: number;
}

export function signsIn(course: Course, from: number, until: number): readonly TimedSign[] {
  const all = course.signs("no-majority");
  return all.slice(firstFrom(all, from), firstFrom(all, until));
}

/** How old the last entry of the first candidate is, if that is remarkable. */
export function staleTerms(course: Course, from: number, until: number): number | undefined {
  const { amount = 0 } = signsIn(course, from, until).find(({ sign }) => sign.amount)?.sign ?? {};
  return amount >= STALE_TERMS ? amount : undefined;
}

/** Kafka logs both a candidacy and its timeout. */
export function roundsIn(signs: readonly TimedSign[]): number {
  const count = (detail: string): number =>
    countIn(signs.filter(({ sign }) => sign.detail === detail));
  return Math.max(count("votes"), count("timeouts"));
}

/** The election that first shows members to be gone begins just before. The last one may be won. */
function failedElections({ from, until }: Span, course: Course): number {
  const { tries } = course;
  const first = Math.max(from - TOGETHER_MS, course.reignAt(from - TOGETHER_MS)?.from ?? -Infinity);
  const last = course.reignAt(until) === undefined ? until : until - WIN_MS;
  const { elections } = course.history;
  // Pasted lines may begin among a candidate's requests.
  const unwon = elections
    .slice(firstFrom(elections, first), firstFrom(elections, last))
    .filter(({ winner, candidates }) => winner === undefined && candidates[0]?.files.length);
  return Math.max(
    unwon.length,
    tryCount(tries.slice(firstFrom(tries, first), firstFrom(tries, last))),
  );
}

/** Where they are said to have failed, one that begins as the logs end doesn't count. */
export function roundsOf(span: Span, isBlocked: boolean, course: Course): number {
  const tried = failedElections(span, course) || roundsIn(signsIn(course, span.from, span.until));
  const isJustBegun = course.now - (course.tries.at(-1)?.at ?? 0) < WIN_MS;
  // A paste may end anywhere. Kafka logs how each has ended.
  const isOpen =
    span.until === Infinity && (isJustBegun || (course.isExcerpt && course.tries.length > 0));
  return isBlocked && isOpen ? Math.max(0, tried - 1) : tried;
}
