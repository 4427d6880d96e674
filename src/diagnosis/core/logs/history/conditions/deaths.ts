/** Distinguishes the lines of a running process from those that only report another crash. */
import { groupBy, memoizeWeak } from "#viewer/core/base/index.ts";
import { EXIT_MS, REPEAT_MS, RETRY_MS } from "../../read/times.ts";
import { lastBy, timeAfter } from "../fact-index.ts";
import type { LogHistory, TimedFact, TimedSign } from "../log-history.ts";
import type { Lookup } from "../lookup.ts";

/** The time from a fatal line until its process must have exited. */
interface Exit {
  readonly at: number;
  readonly until: number;
}

interface OwnLines {
  readonly slowExits: readonly Exit[];
  readonly deaths: readonly TimedFact[];
  /** The member's facts that weren't logged around the time of a crash. */
  readonly running: readonly TimedFact[];
}

const linesByMember = memoizeWeak(({ facts }: LogHistory): ReadonlyMap<string, OwnLines> => {
  const byMember = new Map<string, OwnLines>();
  for (const [name, own] of groupBy(facts, ({ owner }) => owner.name)) {
    const deaths = own.filter(({ fact }) => fact.trouble === "crashed");
    const slowExits = slowExitsIn(own, deaths);
    const running = own.filter(
      ({ at }) => timeAfter(deaths, at - EXIT_MS) > at + EXIT_MS && !isExiting(slowExits, at),
    );
    byMember.set(name, { deaths, slowExits, running });
  }

  return byMember;
});

/**
 * Finds the fatal lines that come with an orderly shutdown. Such a process goes on logging, and
 * even campaigning, until it has stopped all its parts.
 */
function slowExitsIn(own: readonly TimedFact[], deaths: readonly TimedFact[]): readonly Exit[] {
  if (deaths.length === 0) return [];
  const starts = own.filter(({ fact }) => fact.type === "started");
  const shutdowns = own.filter(({ fact }) => fact.trouble === "shutdown");
  return deaths.flatMap(({ at }) => {
    const restart = timeAfter(starts, at);
    const shutdown = timeAfter(shutdowns, at - 1);
    const isOfExit = shutdown < Math.min(restart, at + RETRY_MS);
    return isOfExit ? { at, until: Math.min(restart, shutdown + REPEAT_MS) } : [];
  });
}

function isExiting(exits: readonly Exit[], at: number): boolean {
  return at < (lastBy(exits, at)?.until ?? -Infinity);
}

/** Whether two fatal lines in a row come from the same exit of a process. */
export function isSameExit(
  earlier: TimedSign,
  { at, sign }: TimedSign,
  { history }: Lookup,
): boolean {
  if (at - earlier.at <= EXIT_MS) return true;
  // A process that fails again repeats its line, even if its start isn't logged.
  if (sign.detail === earlier.sign.detail) return false;
  const exits = linesByMember(history).get(earlier.by)?.slowExits ?? [];
  return at < (lastBy(exits, earlier.at)?.until ?? -Infinity);
}

/**
 * When the writer of a fatal line next shows that it runs, and when it is next known to die.
 * Rule 2: a later exit, such as systemd reports, doesn't show that any start has succeeded.
 */
export function lifeAfter(
  { by, at, lastAt }: TimedSign,
  { history }: Lookup,
): { readonly runsAt: number; readonly diesAt: number } {
  const { deaths = [], running = [] } = linesByMember(history).get(by) ?? {};
  return { runsAt: timeAfter(running, lastAt + EXIT_MS), diesAt: timeAfter(deaths, at - 1) };
}
