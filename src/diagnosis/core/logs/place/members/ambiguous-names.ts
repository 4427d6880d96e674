/** Takes out the names that several members may have, so that they don't become one member. */
import { entryOf, groupBy, mapSome } from "../../../../../core/base/index.ts";
import { type KeptFact, type LoggedFact, areOfOneLine } from "../../read/log-fact.ts";
import { besideElections } from "../../read/records/fact-kinds.ts";
import { factRecord } from "../../read/records/fact-record.ts";
import { isAddress, isWildcard } from "./addresses.ts";
import { roleConflictsIn } from "./role-conflicts.ts";

/** Rule 1. `settled`: earlier lines have shown these names to be one member's each. */
export function withoutAmbiguousNames(
  facts: readonly LoggedFact[],
  ends: ReadonlyMap<string, number> | undefined,
  settled: readonly string[],
): readonly LoggedFact[] {
  const uses = usesIn(facts);
  const ambiguous = new Set([...vagueWildcards(uses), ...disputedNames(uses, facts, ends)]);
  for (const name of settled) ambiguous.delete(name);
  if (ambiguous.size === 0) return facts;
  const addresses = new Set([...ambiguous].filter((name) => isAddress(name) || isWildcard(name)));
  return mapSome(facts, (logged, index) => {
    const { fact, term } = logged;
    if (fact.type === "named") return ambiguous.has(fact.name) ? undefined : logged;
    const before = facts[index - 1];
    const kept = without(addresses, fact, areOfOneLine(logged, before) ? before?.fact : undefined);
    if (kept === fact) return logged;
    return kept && factRecord(logged, undefined, { ...kept, ...(term !== undefined && { term }) });
  });
}

interface NameUse {
  /** The sources that give it as their own, and what sort of name it is there. */
  readonly sources: Map<string, string>;
  /** The ids that lines give with this address. */
  readonly ids: Set<string>;
  /** It is in the configuration, so the others dial it. */
  isListed: boolean;
}

type Uses = ReadonlyMap<string, NameUse>;

function usesIn(facts: readonly LoggedFact[]): Uses {
  const uses = new Map<string, NameUse>();
  const unused = (): NameUse => ({ sources: new Map(), ids: new Set(), isListed: false });
  for (const logged of besideElections(facts)) {
    const { fact } = logged;
    if (fact.type === "named") {
      const { sources } = entryOf(uses, fact.name, unused);
      if (!sources.has(logged.source))
        sources.set(logged.source, `${logged.group} ${fact.isSole} ${isAddress(fact.name)}`);
    }
    fact.also?.forEach((address, at) => {
      const use = entryOf(uses, address, unused);
      use.ids.add(fact.names[at] ?? address);
      use.isListed ||= fact.learners !== undefined || fact.areVoters === true;
    });
  }
  return uses;
}

/** Every host has the wildcard address. It names a member only where ports tell members apart. */
function vagueWildcards(uses: Uses): readonly string[] {
  const wildcards = [...uses].filter(([name]) => isWildcard(name));
  if (wildcards.length === 0) return [];
  const portOf = (name: string): string | undefined => /:\d+$/.exec(name)?.[0];
  const byPort = groupBy(uses.keys(), portOf);
  return wildcards.flatMap(([name, { sources, ids, isListed }]) => {
    const hasOwnPort = sources.size <= 1 && ids.size <= 1 && byPort.get(portOf(name))?.length === 1;
    return hasOwnPort && (isListed || wildcards.length > 1) ? [] : name;
  });
}

/** Logs that had different roles at one time give them as their own, as with `127.0.0.1:8300`. */
function disputedNames(
  uses: Uses,
  facts: readonly LoggedFact[],
  ends: ReadonlyMap<string, number> | undefined,
): readonly string[] {
  const shared = [...uses].filter(([, { sources }]) => sources.size > 1);
  if (shared.length === 0) return [];
  const claims = [...uses.values()].flatMap(({ sources }) => [...sources]);
  const alike = groupBy(claims, (claim) => claim.join());
  const conflict = roleConflictsIn(facts, ends);
  return shared.flatMap(([name, { sources }]) => {
    // A source with two names of one sort may hold the roles of two members.
    const single = [...sources].filter((claim) => alike.get(claim.join())?.length === 1);
    return conflict(single.map(([source]) => source)) ? name : [];
  });
}

/** What a fact says without those addresses. `sameLine`: the fact before it, if of its line. */
function without(
  addresses: ReadonlySet<string | undefined>,
  fact: KeptFact,
  sameLine: KeptFact | undefined,
): KeptFact | undefined {
  if (fact.type === "members") {
    if (fact.names.some((name) => addresses.has(name))) return undefined;
    if (!fact.also?.some((name) => addresses.has(name))) return fact;
    const also = fact.also.map((name, at) => (addresses.has(name) ? (fact.names[at] ?? "") : name));
    return { ...fact, also };
  }
  if (addresses.has(fact.leader)) {
    const leader = sameLine?.names?.find((id) => !addresses.has(id));
    return leader === undefined ? undefined : { type: "follows", leader };
  }
  if (addresses.has(fact.lost)) return { type: "follows" };
  return addresses.has(fact.other) ? undefined : fact;
}
