/** Finds and explains one entry that members keep under different terms, which is a habit of pfsd. */
import { nameKey } from "./entry-names.ts";
import type { EntryId, ReplicatedLogs } from "./logs.ts";
import { termInRuns } from "./term-runs.ts";

export const WHY_TWO_TERMS = "pfsd gives a copy its holder's term.";

/** Whether the copies of this entry have different terms, and no ids show them to differ. */
export function hasTwoTerms(logs: ReplicatedLogs, entry: EntryId): boolean {
  return termsOfCopies(logs, entry).length > 1 && logs.contested?.includes(nameKey(entry)) !== true;
}

/** The terms under which the members store this entry, the oldest first. */
export function termsOfCopies({ members }: ReplicatedLogs, { index, term }: EntryId): number[] {
  const terms = [...members.values()]
    .filter(({ runs, lastIndex }) => index <= lastIndex && termInRuns(runs, index) === term)
    .map(({ labels = [] }) => termInRuns(labels, index) ?? term);
  return [...new Set(terms)].toSorted((a, b) => a - b);
}
