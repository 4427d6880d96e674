/** Finds a name for the members that have no log, and so go by an id or an address. */
import type { LoggedFact } from "../../read/log-reader.ts";

/** `names`: all that a member has. A label counts only if no line gives its address another. */
export function labelsIn(
  facts: readonly LoggedFact[],
): (names: readonly string[]) => string | undefined {
  const labels = new Map<string, Set<string>>();
  const addresses = new Map<string, string>();
  for (const { fact } of facts) {
    if (fact.address !== undefined && fact.other !== undefined)
      addresses.set(fact.other, fact.address);
    for (const [name, address] of fact.labels || [])
      labels.set(address, (labels.get(address) ?? new Set()).add(name));
  }
  return (names) => {
    const [only, second] = new Set(
      names.flatMap((name) => [...(labels.get(addresses.get(name) ?? name) ?? [])]),
    );
    return second === undefined ? only : undefined;
  };
}
