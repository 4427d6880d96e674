/**
 * Carries facts and signs from one thread to another. A structured clone of a million objects
 * takes longer than reading their lines, so they travel as columns that refer to a few objects.
 */
import type { KeptFact } from "../log-fact.ts";
import { FactRecord } from "./fact-record.ts";
import { sharedName } from "./shared-names.ts";
import { LineRecord, type PackedLines, lineAt } from "./line-record.ts";
import { SignRecord, type Told } from "./sign-record.ts";
import { keptOf } from "./kept-facts.ts";

export interface PackedFacts extends PackedLines {
  readonly facts: readonly KeptFact[];
  /** For each record, the index of its fact. */
  readonly kinds: Uint32Array;
  /** NaN for none. */
  readonly terms: Float64Array;
}

export interface PackedSigns extends PackedLines {
  readonly rest: readonly Told[];
}

export function packFacts(records: readonly FactRecord<unknown>[]): PackedFacts {
  const terms = new Float64Array(records.length);
  const kinds = new Uint32Array(records.length);
  const indexes = new Map<KeptFact, number>();
  records.forEach(({ fact, term = Number.NaN }, index) => {
    terms[index] = term;
    kinds[index] = indexes.get(fact) ?? indexes.set(fact, indexes.size).size - 1;
  });
  return { ...LineRecord.pack(records), facts: [...indexes.keys()], kinds, terms };
}

export function unpackFacts(
  packed: PackedFacts,
  onFact: (fact: FactRecord<unknown>) => void,
): void {
  for (const each of [...packed.facts, ...new Set(packed.origins)]) shareTexts(each);
  const facts = packed.facts.map((fact) => keptOf(fact));
  packed.kinds.forEach((kind, index) => {
    const fact = facts[kind] as KeptFact;
    const term = packed.terms[index] as number;
    // A small whole number needs no object of its own.
    const own = Number.isNaN(term) ? undefined : term === (term | 0) ? term | 0 : term;
    onFact(new FactRecord(lineAt(packed, index), undefined, fact, own));
  });
}

export function packSigns(records: readonly SignRecord[]): PackedSigns {
  const rest = records.map(({ sign, model, changes, count, isMixed, spanMs }) => {
    return { sign, model, changes, count, isMixed, spanMs };
  });
  return { ...LineRecord.pack(records), rest };
}

export function unpackSigns(packed: PackedSigns): readonly SignRecord[] {
  for (const sign of new Set(packed.rest.map((each) => each.sign))) shareTexts(sign);
  return packed.rest.map((rest, index) => new SignRecord(lineAt(packed, index), rest));
}

/** A clone has copies of its own, which are slow to compare. */
function shareTexts(object: object): void {
  for (const [key, value] of Object.entries(object))
    if (typeof value === "string") (object as Record<string, unknown>)[key] = sharedName(value);
}
