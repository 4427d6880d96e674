/** Runs of elections, failed or in churn, which the answer tells and the timeline marks once. */
import type { Problem } from "../../stream/protocol/index.ts";
import { CLOCK_ERROR_MS, RETRY_MS } from "../read/times.ts";
import { failedAmong } from "./attempts.ts";
import { firstFrom, justAfter } from "./fact-index.ts";
import type { MemberEvent } from "./log-history.ts";
import type { Attempt } from "./spans.ts";

interface Contest {
  readonly at: number;
  readonly winner?: unknown;
}

/** Attempts that nobody won, with no win or restart between them, and their elections. */
export interface FailedRun<Election extends Contest = Contest> {
  readonly at: number;
  lastAt: number;
  readonly elections: Election[];
  readonly attempts: Attempt[];
  /** Where terms don't grow with each attempt, the election that it ends in holds all of them. */
  win?: { readonly election: Election; readonly attempt: Attempt };
}

/** All lists are sorted by time. */
export function failedRuns<Election extends Contest>(history: {
  readonly elections: readonly Election[];
  readonly attempts: readonly Attempt[];
  readonly events: readonly (Pick<MemberEvent, "type" | "at"> & { until?: number | undefined })[];
}): readonly FailedRun<Election>[] {
  const { elections, attempts, events } = history;
  const starts = events
    .flatMap(({ type, at, until = at }) => (type === "restarted" ? { at: until } : []))
    .toSorted((a, b) => a.at - b.at);
  // A recording keeps only the first and the last of many.
  const gapMs = attempts.length === 0 ? Infinity : RETRY_MS;
  const runs: FailedRun<Election>[] = [];
  let open: FailedRun<Election> | undefined;
  let won: Election | undefined;
  for (const each of [...elections, ...attempts].toSorted((a, b) => a.at - b.at)) {
    const { at } = each;
    if (!("outcome" in each)) won = each.winner === undefined ? undefined : each;
    else if (each.outcome === "lost") continue;
    else if (each.outcome === "won") {
      if (open !== undefined && open.at === won?.at) open.win = { election: won, attempt: each };
      open = undefined;
      continue;
    }
    if (each === won) open = undefined;
    if (each === won) continue;
    const restart = starts[firstFrom(starts, justAfter(open?.lastAt ?? at))]?.at ?? Infinity;
    if (open === undefined || restart <= at || at - open.lastAt > gapMs)
      runs.push((open = { at, lastAt: at, elections: [], attempts: [] }));
    open.lastAt = at;
    if ("outcome" in each) open.attempts.push(each);
    else open.elections.push(each);
  }
  return runs.filter((run) => run.elections.length > 0 || isEpisode(run));
}

/** A recording has elections, but no attempts. */
export function failedCount({
  attempts,
  elections,
}: Pick<FailedRun, "elections"> & { readonly attempts: readonly Attempt[] }): number {
  return attempts.length === 0 ? elections.length : failedAmong(attempts);
}

/** It is more than one election in which each candidate tried once. */
export function isEpisode({ elections, attempts }: FailedRun): boolean {
  const candidates = new Set(attempts.map(({ candidate }) => candidate));
  return elections.length > 1 || attempts.length > candidates.size;
}

/** A problem's times are those of wins; an election begins a little earlier. */
export function isInChurn(at: number, { from, until = Infinity }: Problem): boolean {
  return at >= from - CLOCK_ERROR_MS && at <= until;
}
