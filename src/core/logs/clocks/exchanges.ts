/**
 * Finds vote requests and votes that both ends logged. They bound the offset between two clocks.
 */
import type { MemberFact, Members } from "../members/members.ts";

/** A message, which can't have been received before it was sent. */
export interface Exchange {
  /** The indexes of both facts in the list of all facts. */
  readonly sent: number;
  readonly received: number;
  /** The receiver's clock was ahead of the sender's by at most this much. */
  readonly mostMs: number;
}

export function exchangesOf({ facts, named }: Members): readonly Exchange[] {
  const sent = new Map<string, number>();
  for (const [index, fact] of facts.entries())
    for (const key of sentKeys(fact, named)) if (!sent.has(key)) sent.set(key, index);
  return facts.flatMap((fact, received) =>
    receivedKeys(fact, named).flatMap((key) => {
      const index = sent.get(key);
      const before = facts[index ?? -1];
      if (index === undefined || before === undefined || before.owner === fact.owner) return [];
      const mostMs = fact.time.at + vaguenessOf(fact) - before.time.at;
      return [{ sent: index, received, mostMs }];
    }),
  );
}

/** A time in whole seconds may be later by nearly one. */
function vaguenessOf({ time }: MemberFact): number {
  return time.precisionMs >= 1_000 ? time.precisionMs : 0;
}

type Named = Members["named"];

function sentKeys({ fact, owner, group }: MemberFact, named: Named): readonly string[] {
  const key = (kind: string, to: string, term: number): string =>
    [kind, group, owner.name, named(to).name, term].join("\n");
  if (fact.type === "requested") return [key("request", fact.other, fact.term)];
  if (fact.type === "voted" && fact.term !== undefined) return [key("vote", fact.other, fact.term)];
  return [];
}

function receivedKeys({ fact, owner, group }: MemberFact, named: Named): readonly string[] {
  const key = (kind: string, from: string, term: number): string =>
    [kind, group, named(from).name, owner.name, term].join("\n");
  if (fact.type === "was-requested") return [key("request", fact.other, fact.term)];
  // A member that votes has received the request.
  if (fact.type === "voted" && fact.term !== undefined)
    return [key("request", fact.other, fact.term)];
  if (fact.type === "received-vote" && fact.term !== undefined)
    return [key("vote", fact.other, fact.term)];
  return [];
}
