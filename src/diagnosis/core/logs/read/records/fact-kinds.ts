/**
 * Filters that speed up searches among facts, by leaving out the many election facts and repeats.
 */
import type { KeptFact, LoggedFact } from "../log-fact.ts";
import { memoizeWeak } from "#viewer/core/base/index.ts";

export type Ballot = Extract<
  KeptFact,
  { readonly type: "requested" | "was-requested" | "voted" | "received-vote" }
>;

/** Whether the fact is a vote request or the answer to one. */
export function isBallot(fact: KeptFact): fact is Ballot {
  const { type } = fact;
  return (
    type === "requested" || type === "was-requested" || type === "voted" || type === "received-vote"
  );
}

/** The cache of `besideElections`. It notes each list's length, because the reader's list grows. */
const foundIn = memoizeWeak(() => ({ length: 0, facts: [] as readonly unknown[] }));

/** The facts that aren't about roles, followed leaders or votes. The result is cached. */
export function besideElections<Item extends { readonly fact: KeptFact }>(
  all: readonly Item[],
): readonly Item[] {
  const known = foundIn(all);
  if (known.length !== all.length) {
    known.facts = all.filter(
      ({ fact }) => !isBallot(fact) && fact.type !== "role" && fact.type !== "follows",
    );
    known.length = all.length;
  }
  return known.facts as readonly Item[];
}

/** How many different facts `distinctFacts` remembers, and how many writers for each. */
const SEEN = { writers: 9, facts: 10_000 } as const;

/** Drops the facts that their writer has logged before, in any term. A few repeats may remain. */
export function distinctFacts<Item extends LoggedFact & { readonly owner: unknown }>(
  all: readonly Item[],
): readonly Item[] {
  const seen = new Map<KeptFact, Item[]>();
  return all.filter((logged) => {
    const { fact, owner, source, member } = logged;
    const earlier = seen.get(fact) ?? [];
    for (const each of earlier) {
      if (each.owner === owner && each.source === source && each.member === member) return false;
    }
    if (earlier.unshift(logged) > SEEN.writers) earlier.pop();
    if (seen.size >= SEEN.facts) seen.clear();
    seen.set(fact, earlier);
    return true;
  });
}
