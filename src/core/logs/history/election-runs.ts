/** Runs of elections, failed or in churn, which the answer tells and the timeline marks once. */
import { firstIndexWhere, groupBy } from "../../base/index.ts";
import type { ExplainedPlace, Problem } from "../../stream/protocol/index.ts";
import { placesOf } from "../recording/explanations.ts";
import type { LogHistory, MemberEvent } from "./log-history.ts";
import { isCandidate } from "./cut-off.ts";

/** An election, with members by their names. */
interface Contest {
  readonly at: number;
  readonly candidates: readonly string[];
  readonly winner?: string | undefined;
}

/** A member asked for votes, or for pre-votes. */
export interface ElectionTry {
  readonly at: number;
  readonly name: string;
  readonly isPreVote: boolean;
  /** Its fields may be getters. */
  readonly place: ExplainedPlace;
}

/** A member that tries again does so within this time. */
const AGAIN_MS = 30_000;
/** A pre-vote so shortly before an election belongs to that one. */
const PRE_VOTE_MS = 500;

/** The diagnosis and the answer ask for the same ones. */
const allTries = new WeakMap<LogHistory["leaders"], readonly ElectionTry[]>();

export function triesIn(history: LogHistory): readonly ElectionTry[] {
  const tries =
    allTries.get(history.leaders) ??
    history.facts.filter(isCandidate).map((timed) => {
      const { fact, owner, at } = timed;
      const isPreVote = fact.type === "role" && fact.role === "pre-candidate";
      const [place = timed] = history.objectFiles.size === 0 ? [] : placesOf([timed], history);
      return { at, name: owner.name, isPreVote, place };
    });
  allTries.set(history.leaders, tries);
  return tries;
}

/** Elections that nobody won, with no win or restart between them. */
export interface FailedRun<Election extends Contest = Contest> {
  readonly at: number;
  lastAt: number;
  readonly elections: Election[];
  readonly tries: ElectionTry[];
}

/** All lists are sorted by time. */
export function failedRuns<Election extends Contest>(course: {
  readonly elections: readonly Election[];
  readonly tries: readonly ElectionTry[];
  readonly events: readonly (Pick<MemberEvent, "type" | "at"> & { until?: number | undefined })[];
}): readonly FailedRun<Election>[] {
  const { elections, tries, events } = course;
  const starts = events
    .flatMap(({ type, at, until = at }) => (type === "restarted" ? until : []))
    .toSorted((a, b) => a - b);
  const startsBefore = (at: number): number =>
    firstIndexWhere(0, starts.length, (index) => (starts[index] ?? 0) > at);
  const triesFrom = (at: number): number =>
    firstIndexWhere(0, tries.length, (index) => (tries[index]?.at ?? 0) >= at);
  const runs: FailedRun<Election>[] = [];
  let open: FailedRun<Election> | undefined;
  const runAt = (at: number, gapMs: number): FailedRun<Election> => {
    if (
      open === undefined ||
      startsBefore(at) > startsBefore(open.lastAt) ||
      at - open.lastAt > gapMs
    ) {
      open = { at, lastAt: at, elections: [], tries: [] };
      runs.push(open);
    }
    open.lastAt = Math.max(open.lastAt, at);
    return open;
  };
  for (const [index, election] of elections.entries()) {
    if (election.winner !== undefined) {
      open = undefined;
      continue;
    }
    // A recording keeps only the first and the last of many.
    let run = runAt(election.at, tries.length === 0 ? Infinity : AGAIN_MS);
    run.elections.push(election);
    const next = elections[index + 1];
    for (const tried of tries.slice(triesFrom(election.at), triesFrom(next?.at ?? Infinity))) {
      const isOfWin =
        tried.isPreVote && next?.winner === tried.name && next.at - tried.at < PRE_VOTE_MS;
      if (isOfWin || tried.at - run.lastAt > AGAIN_MS) continue;
      run = runAt(tried.at, AGAIN_MS);
      run.tries.push(tried);
    }
  }
  return runs;
}

export function failedCount({ tries, elections }: FailedRun): number {
  return Math.max(elections.length, tryCount(tries));
}

/** A pre-vote and the election that follows it are one try. */
export function tryCount(tries: readonly ElectionTry[]): number {
  return [...groupBy(tries, ({ name }) => name).values()].reduce((sum, own) => {
    const preVotes = own.filter(({ isPreVote }) => isPreVote).length;
    return sum + Math.max(preVotes, own.length - preVotes);
  }, 0);
}

/** It is more than one election in which each candidate tried once. */
export function isEpisode(run: FailedRun): boolean {
  const { elections, tries } = run;
  const names = new Set([...(elections[0]?.candidates ?? []), ...tries.map(({ name }) => name)]);
  return elections.length !== 1 || failedCount(run) > Math.max(1, names.size);
}

/** A problem's times are those of wins; an election begins a little earlier. */
export function isInChurn(at: number, { from, until = Infinity }: Problem): boolean {
  return at >= from - 1_000 && at <= until;
}
