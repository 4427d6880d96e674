/**
 * Carries facts and signs from one thread to another. A structured clone of a million objects
 * takes longer than reading their lines, so they travel as columns that refer to a few objects.
 */
import { entryOf } from "#viewer/core/base/index.ts";
import type { KeptFact } from "../log-fact.ts";
import { FactRecord } from "./fact-record.ts";
import { sharedName } from "./shared-names.ts";
import { type LineOrigin, Page, type StoredLine, originOf } from "./line-record.ts";
import { SignRecord, type SignFields } from "./sign-record.ts";
import { keptOf } from "./kept-facts.ts";

type PackedFacts = ReturnType<typeof packFacts>;

export function packFacts(records: readonly FactRecord<unknown>[]) {
  const facts = columnOf(records, ({ fact }) => fact);
  return { ...packLines(records), facts, terms: columnOf(records, ({ term }) => term) };
}

/** The buffers to transfer instead of copying. The sender can't read its records afterwards. */
export function buffersOf({ origins, rows, facts, terms }: PackedFacts): ArrayBuffer[] {
  const pages = origins.values.flatMap(({ page }) => [page.lines, page.written]);
  const arrays = [...new Set(pages), rows, origins.indexes, facts.indexes, terms.indexes];
  return arrays.map(({ buffer }) => buffer);
}

export function unpackFacts(
  packed: PackedFacts,
  onFact: (fact: FactRecord<unknown>) => void,
): void {
  const { facts, terms } = packed;
  const lineAt = linesIn(packed);
  const kept = facts.values.map((fact) => keptOf(shareTexts(fact)));
  facts.indexes.forEach((own, index) => {
    const term = terms.values[terms.indexes[index] as number];
    onFact(new FactRecord(lineAt(index), kept[own] as KeptFact, term));
  });
}

export function packSigns(records: readonly SignRecord[]) {
  const rest = records.map(({ sign, model, changes, count, isMixed, spanMs }): SignFields => {
    return { sign, model, changes, count, isMixed, spanMs };
  });
  return { ...packLines(records), rest };
}

export function unpackSigns(packed: ReturnType<typeof packSigns>): readonly SignRecord[] {
  const lineAt = linesIn(packed);
  for (const sign of new Set(packed.rest.map((each) => each.sign))) shareTexts(sign);
  return packed.rest.map((rest, index) => new SignRecord(lineAt(index), rest));
}

function packLines(records: readonly StoredLine[]) {
  const rows = new Uint16Array(records.length);
  records.forEach(({ row }, index) => {
    rows[index] = row;
  });
  return { origins: columnOf(records, ({ origin }) => origin), rows };
}

/**
 * Rebuilds the received origins and pages, and returns a lookup by record index. Structured clones
 * have different object shapes, which would slow down every getter.
 */
function linesIn({ origins, rows }: ReturnType<typeof packLines>): (index: number) => StoredLine {
  const pages = new Map<Page, Page>();
  const own = origins.values.map((origin) => {
    const page = entryOf(pages, origin.page, () => new Page(origin.page));
    return originOf(shareTexts(origin), origin.form, page, origin.writer);
  });
  return (index) => ({
    origin: own[origins.indexes[index] as number] as LineOrigin,
    row: rows[index] as number,
  });
}

/** Encodes a column as its distinct values, and an index into them for each item. */
function columnOf<Item, Value>(items: readonly Item[], valueOf: (item: Item) => Value) {
  const known = new Map<Value, number>();
  const indexes = new Uint32Array(items.length);
  const next = (): number => known.size;
  items.forEach((item, index) => {
    indexes[index] = entryOf(known, valueOf(item), next);
  });
  return { values: [...known.keys()], indexes };
}

/** Replaces a clone's strings with this thread's shared copies, which are faster to compare. */
function shareTexts<Clone extends object>(object: Clone): Clone {
  for (const [key, value] of Object.entries(object)) {
    if (typeof value === "string") (object as Record<string, unknown>)[key] = sharedName(value);
  }
  return object;
}
