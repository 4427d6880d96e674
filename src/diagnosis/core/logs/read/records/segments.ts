/**
 * A *segment* is a sequence of facts with the same source, system, program and group, often a whole
 * log. Code that needs only those fields can look at one fact per segment.
 */
import type { LoggedFact } from "../log-fact.ts";
import { memoizeWeak } from "#viewer/core/base/index.ts";

type Segment = Pick<LoggedFact, "file" | "source" | "system" | "program" | "group">;
type Group<Item> = readonly [Item, ...Item[]];

const knownEnds = memoizeWeak((): number[] => []);

/** The index after each segment. The result is cached until the list grows. */
function endsIn(facts: readonly Segment[]): readonly number[] {
  const ends = knownEnds(facts);
  if (ends.at(-1) === facts.length) return ends;
  ends.length = 0;
  facts.forEach(({ source, system, program, group }, index) => {
    const next = facts[index + 1];
    const isSameLog = next?.source === source && next.system === system;
    if (!isSameLog || next.program !== program || next.group !== group) ends.push(index + 1);
  });
  return ends;
}

export function segmentsOf(facts: readonly Segment[]): readonly Segment[] {
  return endsIn(facts).map((end) => facts[end - 1] as Segment);
}

/** A faster `groupBy` that works on whole segments. With only one group, it copies nothing. */
export function groupSegments<Item extends Segment, Key>(
  facts: readonly Item[],
  keyOf: (segment: Segment) => Key,
): Map<Key, Group<Item>> {
  const groups = new Map<Key, Item[]>();
  let from = 0;
  for (const to of endsIn(facts)) {
    const key = keyOf(facts[from] as Item);
    if (to < facts.length && keyOf(facts[to] as Item) === key) continue;
    const known = groups.get(key);
    if (known !== undefined) {
      for (let at = from; at < to; at += 1) known.push(facts[at] as Item);
    } else {
      groups.set(key, to - from === facts.length ? (facts as Item[]) : facts.slice(from, to));
    }
    from = to;
  }

  return groups as Map<Key, readonly Item[]> as Map<Key, Group<Item>>;
}
