/** Distinguishes the lines of a running process from those that only report another crash. */
import { groupBy, memoizeWeak } from "../../../../../core/base/index.ts";
import { EXIT_MS } from "../../read/times.ts";
import { timeAfter } from "../fact-index.ts";
import type { LogHistory, TimedFact, TimedSign } from "../log-history.ts";
import type { Lookup } from "../lookup.ts";

interface OwnLines {
  readonly deaths: readonly TimedFact[];
  /** The member's facts that weren't logged around the time of a crash. */
  readonly running: readonly TimedFact[];
}

const linesByMember = memoizeWeak(({ facts }: LogHistory): ReadonlyMap<string, OwnLines> => {
  const byMember = new Map<string, OwnLines>();
  for (const [name, own] of groupBy(facts, ({ owner }) => owner.name)) {
    const deaths = own.filter(({ fact }) => fact.trouble === "crashed");
    const running = own.filter(({ at }) => timeAfter(deaths, at - EXIT_MS) > at + EXIT_MS);
    byMember.set(name, { deaths, running });
  }
  return byMember;
});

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
