/** Finds the times in which the cluster had a leader whose win is not in the logs. */
import { groupBy } from "#viewer/core/base/index.ts";
import { CLOCK_ERROR_MS, NOTICE_MS, RETRY_MS } from "../read/times.ts";
import { between } from "./fact-index.ts";
import { lastEnd, overlapping } from "./links.ts";
import type { Period, TimedSign } from "./log-history.ts";
import type { Lookup } from "./lookup.ts";

/**
 * The periods, oldest first, in which one member complained of having no leader while another still
 * had one. Followers believe in a dead leader until they time out, so a short overlap doesn't count.
 */
export function periodsUnderUnseenLeader(lookup: Lookup): readonly Period[] {
  const isUnled = ({ at }: TimedSign): boolean => lookup.leadershipAt(at) === undefined;
  const complaints = lookup.signs("no-majority").filter(isUnled);
  if (complaints.length === 0) return [];
  const periods = [...groupBy(lookup.history.signs.filter(isUnled), ({ by }) => by).values()]
    .flatMap((own) => calmRunsIn(own, lookup))
    .flatMap((run) => ledPartOf(run, lookup))
    .filter(({ from, until }) => between(complaints, from, until - NOTICE_MS).length > 0);
  return overlapping(periods).map((parts) => ({ from: parts[0].from, until: lastEnd(parts) }));
}

type Run = [TimedSign, ...TimedSign[]];

/** When the member next starts, changes its role or loses its leader. */
function nextChange(name: string, after: number, lookup: Lookup): number {
  return Math.min(
    lookup.next(`alone ${name}`, after),
    lookup.next(`follower ${name}`, after),
    lookup.next(`start ${name}`, after),
  );
}

/** Splits a member's lines wherever its state changed, or a long silence could hide a change. */
function calmRunsIn(own: readonly TimedSign[], lookup: Lookup): readonly Run[] {
  const runs: Run[] = [];
  let calmUntil = -Infinity;
  for (const timed of own) {
    const { sign, by, at, lastAt } = timed;
    if (sign.kind === "no-majority") {
      calmUntil = -Infinity;
      continue;
    }

    if (at < calmUntil) {
      runs.at(-1)?.push(timed);
    } else {
      runs.push([timed]);
    }

    calmUntil = Math.min(lastAt + RETRY_MS, nextChange(by, at, lookup));
  }

  return runs;
}

/** A run up to the last line which shows that its writer leads or has a leader, if any does. */
function ledPartOf(run: Run, lookup: Lookup): readonly Period[] {
  const [{ by, at }] = run;
  // A former leader's or candidate's calls fail late, so after a change only refused votes count.
  const isUnchanged = nextChange(by, -Infinity, lookup) > at;
  const proofs = run.filter(
    ({ sign }) => sign.detail === "disrupts" || (isUnchanged && sign.isOfLeader),
  );
  const change = nextChange(by, at, lookup);

  const endsWithLoss =
    isUnchanged &&
    change - (run.at(-1)?.lastAt ?? at) <= NOTICE_MS &&
    between(lookup.history.facts, change, change + CLOCK_ERROR_MS).some(
      ({ fact, owner }) => owner.name === by && fact.lost !== undefined,
    );

  const first = isUnchanged ? at : proofs[0]?.at;
  const last = endsWithLoss ? change : proofs.at(-1)?.lastAt;
  if (first === undefined || last === undefined) return [];

  // A candidate logs its request a moment before the voter logs its refusal.
  return [{ from: first - CLOCK_ERROR_MS, until: Math.min(change, last + CLOCK_ERROR_MS) }];
}
