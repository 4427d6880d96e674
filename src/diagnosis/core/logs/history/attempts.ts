/** Lists every attempt to get elected, with its outcome, and the runs of those that failed. */
import { entryOf, groupBy } from "#viewer/core/base/index.ts";
import type { LogMember, LogMembers } from "../place/members/members.ts";
import { PerMember } from "../place/members/per-member.ts";
import { isBallot } from "../read/records/fact-kinds.ts";
import { CLOCK_ERROR_MS, NOTICE_MS, RETRY_MS } from "../read/times.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { candidateIn } from "./elections.ts";
import { firstLeadershipFrom, timeAfter } from "./fact-index.ts";
import type { Attempt, LogHistory, MemberEvent, LogLeadership, TimedFact } from "./log-history.ts";

/** Counts the failed attempts. All counts of failed elections use this, so that they agree. */
export function failedAmong(attempts: readonly Attempt[]): number {
  return attempts.filter(({ outcome }) => outcome === "failed").length;
}

/**
 * Lists all attempts to get elected, oldest first. An attempt is one candidacy with its pre-vote
 * (rule 7). It has failed if a line says so, the candidate tries again, or another member wins.
 * Otherwise it is open.
 */
export function attemptsOf(
  { facts, signs, leaders }: Pick<LogHistory, "facts" | "signs" | "leaders">,
  named: LogMembers["named"],
): readonly Attempt[] {
  const all: Attempt[] = [];
  const latest = new PerMember((): { attempt?: Attempt; line?: TimedFact } => ({}));

  const begin = (member: LogMember, stage: Attempt["stage"], place: TimedFact): void => {
    const own = latest.of(member);
    const { at } = place;
    const term = stage === "pre-vote" ? undefined : place.term;
    if (own.attempt !== undefined) settle(own.attempt, leaders, at);
    own.attempt = { at, candidate: member.name, term, stage, outcome: "open", place };
    all.push(own.attempt);
  };

  facts.forEach((timed) => {
    const { fact, owner, term, at } = timed;
    if (isBallot(fact) && term !== undefined) {
      const asker = candidateIn(timed, named);
      const last = latest.of(asker).attempt;
      const lastTerm = last?.term ?? (at - (last?.at ?? -Infinity) <= NOTICE_MS ? term : -1);
      if (term > lastTerm) begin(asker, "hearsay", timed);
    } else if (fact.type === "role" || fact.leader !== undefined) {
      const { attempt: last, line } = latest.of(owner);
      // Skip a duplicate: a server may write each line to both its log and its standard output.
      if (line?.at === at && line.file !== timed.file) return;

      latest.of(owner).line = timed;
      if (fact.role === "pre-candidate") {
        begin(owner, "pre-vote", timed);
      } else if (fact.role === "candidate") {
        const goesOn = last?.stage === "hearsay" ? last.term === term : last?.stage === "pre-vote";
        if (goesOn && last?.outcome === "open") {
          Object.assign(last, { stage: "vote", term });
        } else {
          begin(owner, "vote", timed);
        }
      } else if (
        last?.outcome === "open" &&
        (fact.leader ? named(fact.leader) === owner : fact.role === "leader")
      ) {
        last.outcome = "won";
      } else if (last !== undefined && last.stage !== "hearsay") {
        settle(last, leaders, Infinity);
      }
    }
  });

  const lasts = [...latest.all.values()].flatMap(({ attempt }) => attempt ?? []);
  for (const last of lasts) settle(last, leaders);

  for (const place of signs) {
    if (place.sign.detail !== "timeouts" || place.sign.kind !== "no-majority") continue;
    const { by: candidate, at, lastAt, count } = place;
    const last = lasts.find((each) => each.candidate === candidate);
    if (last !== undefined && lastAt > last.at) settle(last, leaders, lastAt);
    // In a log that has only warnings, election timeouts are the only trace of attempts.
    for (let left = last === undefined ? count : 0; left > 0; left -= 1) {
      all.push({ at, candidate, term: undefined, stage: "hearsay", outcome: "failed", place });
    }
  }

  return all.toSorted((a, b) => a.at - b.at);
}

/**
 * Decides an open attempt's outcome, if possible. `overAt` is a time by which it certainly ended.
 */
function settle(attempt: Attempt, leaders: readonly LogLeadership[], overAt?: number): void {
  const { at, term, candidate, stage, outcome } = attempt;
  if (outcome !== "open") return;

  const index = firstLeadershipFrom(leaders, at);
  // Also check the previous win: on another member's clock, it may seem to precede the attempt.
  const win = leaders[term !== undefined && leaders[index - 1]?.term === term ? index - 1 : index];

  const isOfWin =
    win !== undefined &&
    (win.leader.name !== candidate || stage === "hearsay" || overAt === undefined) &&
    (term !== undefined && win.term !== undefined
      ? win.term === term && win.from - at <= NOTICE_MS
      : win.from - at <= CLOCK_ERROR_MS && win.from < (overAt ?? Infinity));
  if (isOfWin) {
    attempt.outcome = win.leader.name === candidate ? "won" : "lost";
  } else if (win !== undefined || overAt !== undefined) {
    attempt.outcome = "failed";
  }
}

interface Contest {
  readonly at: number;
  readonly term?: number | undefined;
  readonly winner?: unknown;
  readonly tries?: { readonly failed: number } | undefined;
}

/** A series of failed attempts with no win or restart between them, and their elections. */
export interface FailedRun<Election extends Contest = Contest> {
  readonly at: number;
  lastAt: number;
  readonly elections: Election[];
  readonly attempts: Attempt[];
  /**
   * The win that ends the run, if its election includes all the attempts, as it does without terms.
   */
  win?: { readonly election: Election; readonly attempt: Attempt };
}

/** Groups consecutive failed attempts and elections into runs. All lists must be sorted by time. */
export function failedRuns<Election extends Contest>(history: {
  readonly elections: readonly Election[];
  readonly attempts: readonly Attempt[];
  readonly events: readonly (Pick<MemberEvent, "at"> & {
    type: string;
    until?: number | undefined;
  })[];
}): readonly FailedRun<Election>[] {
  const { elections, attempts, events } = history;
  const starts = events
    .flatMap(({ type, at, until = at }) => (type === "restarted" ? { at: until } : []))
    .toSorted((a, b) => a.at - b.at);

  // Don't split at pauses in a recording, which keeps only the first and last of many elections.
  const gapMs = attempts.length === 0 ? Infinity : RETRY_MS;
  const runs: FailedRun<Election>[] = [];
  let open: FailedRun<Election> | undefined;
  let won: Election | undefined;
  for (const each of [...elections, ...attempts].toSorted((a, b) => a.at - b.at)) {
    const { at } = each;
    if (!("outcome" in each)) {
      won = each.winner === undefined ? undefined : each;
    } else if (each.outcome === "lost") {
      continue;
    } else if (each.outcome === "won") {
      if (open !== undefined && open.at === won?.at) open.win = { election: won, attempt: each };
      open = undefined;
      continue;
    }

    if (each === won) open = undefined;
    if (each === won) continue;

    const restart = timeAfter(starts, open?.lastAt ?? at);
    if (open === undefined || restart <= at || at - open.lastAt > gapMs) {
      open = { at, lastAt: at, elections: [], attempts: [] };
      runs.push(open);
    }

    open.lastAt = at;
    if ("outcome" in each) {
      open.attempts.push(each);
    } else {
      open.elections.push(each);
    }
  }

  addLostAttempts(runs, attempts);
  return runs.filter((run) => run.elections.length > 0 || isStreak(run));
}

/**
 * Adds the `lost` attempts that belong to a run's elections. They occur when the winner's term
 * wasn't logged, so that the election appears to have no winner.
 */
function addLostAttempts(runs: readonly FailedRun[], attempts: readonly Attempt[]): void {
  if (runs.length === 0) return;
  const lost = groupBy(
    attempts.filter(({ outcome, term }) => outcome === "lost" && term !== undefined),
    ({ term }) => term,
  );
  for (const run of runs) {
    for (const { at, term } of run.elections) {
      for (const attempt of lost.get(term) ?? []) {
        if (Math.abs(attempt.at - at) <= NOTICE_MS) run.attempts.push(attempt);
      }
    }
  }
}

/**
 * Splits a run where new candidates join it late, so that each candidate's attempts are reported
 * with the right starting time. The elections stay in the first part, since their reason refers to
 * its time.
 */
export function byFirstAttempt<Election extends Contest & { candidates: readonly string[] }>(
  run: FailedRun<Election>,
): readonly FailedRun<Election>[] {
  const first: FailedRun<Election> = { ...run, lastAt: run.at, elections: [], attempts: [] };
  const parts = [first];
  const partOf = new Map<string, FailedRun<Election>>();
  for (const attempt of run.attempts.toSorted((a, b) => a.at - b.at)) {
    const { at, candidate } = attempt;
    if (!partOf.has(candidate) && at - (parts.at(-1) ?? first).at > NOTICE_MS) {
      parts.push({ at, lastAt: at, elections: [], attempts: [] });
    }
    const part = entryOf(partOf, candidate, () => parts.at(-1) ?? first);
    part.attempts.push(attempt);
    part.lastAt = at;
  }

  if (parts.length === 1 || first.attempts.length === 0) return [run];
  for (const election of run.elections) {
    const candidates = election.candidates.filter((name) => (partOf.get(name) ?? first) === first);
    if (candidates.length > 0) first.elections.push({ ...election, candidates });
  }

  return parts;
}

/**
 * Counts failed attempts. A recording has no list of attempts, so its elections are used instead.
 */
export function failedCount(of: {
  readonly attempts: readonly Attempt[];
  readonly elections: readonly Contest[];
}): number {
  if (of.attempts.length > 0) return failedAmong(of.attempts);
  return of.elections.reduce((sum, it) => sum + (it.tries?.failed ?? (it.winner ? 0 : 1)), 0);
}

/** Whether a run has several elections, or a candidate that tried more than once. */
export function isStreak({ elections, attempts }: FailedRun): boolean {
  const candidates = new Set(attempts.map(({ candidate }) => candidate));
  return elections.length > 1 || attempts.length > candidates.size;
}

/**
 * Whether an election at `at` belongs to a problem of frequent leader changes. The problem's times
 * are those of wins, so an election may begin slightly earlier.
 */
export function isInChurn(at: number, { from, until = Infinity }: Problem): boolean {
  return at >= from - CLOCK_ERROR_MS && at <= until;
}
