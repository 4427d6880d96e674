/** Counts the elections that failed during an incident. A stream may miss some, so it is a lower bound. */
import { groupBy } from "#viewer/core/base/index.ts";
import type { Incident, Leadership } from "../incidents/index.ts";

export function failedElectionCounter(
  incidents: readonly Incident[],
  leaderships: readonly Leadership[],
): (during: Incident) => number {
  const outages = incidents.filter((each) => each.type === "leaderless");
  const candidacies = outages.flatMap((each) => each.candidacies);
  const won = new Set(leaderships.map(({ term }) => term));
  const lost = outages.flatMap(({ terms = [] }) => terms).filter(({ term }) => !won.has(term));

  return ({ begin, end = Infinity }) => {
    const isDuring = ({ at }: { readonly at: number }): boolean => at >= begin && at < end;
    const terms = new Set(lost.filter(isDuring).map(({ term }) => term));
    // The newest election may still be won.
    if (terms.size > 0) return end === Infinity ? terms.size - 1 : terms.size;
    // Without terms, only the candidacies of one member are known to be different elections.
    const byMember = groupBy(candidacies.filter(isDuring), ({ uuid }) => uuid);
    return Math.max(0, ...[...byMember.values()].map(({ length }) => length));
  };
}
