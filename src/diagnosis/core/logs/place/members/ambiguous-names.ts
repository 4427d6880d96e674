/** Removes names that several members may share, so that those members aren't merged into one. */
import { entryOf, groupBy, mapSome } from "#viewer/core/base/index.ts";
import { type KeptFact, type LoggedFact, areOfOneLine } from "../../read/log-fact.ts";
import { besideElections } from "../../read/records/fact-kinds.ts";
import { factRecord } from "../../read/records/fact-record.ts";
import { isAddress, isWildcardAddress } from "./addresses.ts";
import { roleConflictsIn } from "./role-conflicts.ts";

/**
 * Strips ambiguous names from facts (rule 1). Names in `settled` are already known to be unique.
 */
export function withoutAmbiguousNames(
  facts: readonly LoggedFact[],
  ends: ReadonlyMap<string, number> | undefined,
  settled: readonly string[],
): readonly LoggedFact[] {
  const uses = usesIn(facts);
  const ambiguous = new Set([...vagueWildcards(uses), ...disputedNames(uses, facts, ends)]);
  for (const name of settled) ambiguous.delete(name);
  if (ambiguous.size === 0) return facts;

  const addresses = new Set(
    [...ambiguous].filter((name) => isAddress(name) || isWildcardAddress(name)),
  );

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
  /** The sources that claim this name as their own, each with the kind of name that it is there. */
  readonly sources: Map<string, string>;
  /** The ids that lines give with this address. */
  readonly ids: Set<string>;
  /** True if the address is in the cluster's configuration, so that other members dial it. */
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
      if (!sources.has(logged.source)) {
        sources.set(logged.source, `${logged.group} ${fact.isSole} ${isAddress(fact.name)}`);
      }
    }

    fact.also?.forEach((address, at) => {
      const use = entryOf(uses, address, unused);
      use.ids.add(fact.names[at] ?? address);
      use.isListed ||= fact.learners !== undefined || fact.areVoters === true;
    });
  }

  return uses;
}

/**
 * The wildcard addresses that identify nobody. One identifies a member only if its port is unique.
 */
function vagueWildcards(uses: Uses): readonly string[] {
  const wildcards = [...uses].filter(([name]) => isWildcardAddress(name));
  if (wildcards.length === 0) return [];
  const portOf = (name: string): string | undefined => /:\d+$/.exec(name)?.[0];
  const byPort = groupBy(uses.keys(), portOf);
  return wildcards.flatMap(([name, { sources, ids, isListed }]) => {
    const hasOwnPort = sources.size <= 1 && ids.size <= 1 && byPort.get(portOf(name))?.length === 1;
    return hasOwnPort && (isListed || wildcards.length > 1) ? [] : name;
  });
}

/**
 * The names, such as `127.0.0.1:8300`, claimed by logs that had different roles at the same time.
 */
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
    // Skip a source with two names of the same kind, since it may mix two members' roles.
    const single = [...sources].filter((claim) => alike.get(claim.join())?.length === 1);
    return conflict(single.map(([source]) => source)) ? name : [];
  });
}

/**
 * Removes `addresses` from a fact. `sameLine` is the previous fact, if it came from the same line.
 */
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
