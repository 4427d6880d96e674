/** Groups and medians of lists. */

/** `Map.groupBy`, which Node 20 lacks. */
export function groupBy<Item, Key>(
  items: Iterable<Item>,
  keyOf: (item: Item) => Key,
): Map<Key, [Item, ...Item[]]> {
  const groups = new Map<Key, [Item, ...Item[]]>();
  let lastKey: Key | undefined;
  let group: [Item, ...Item[]] | undefined;
  const add = (item: Item): void => {
    const key = keyOf(item);
    // Neighbours mostly have the same key.
    if (key !== lastKey) group = groups.get(key);
    lastKey = key;
    if (group === undefined) groups.set(key, (group = [item]));
    else group.push(item);
  };
  // Over a long array, for-of allocates for each item.
  if (Array.isArray(items)) items.forEach(add);
  else for (const item of items) add(item);
  return groups;
}

/** The median; of an even number of values, the mean of the two in the middle. */
export function median<T extends number>(values: readonly T[]): T | undefined {
  const sorted = values.toSorted((a, b) => a - b);
  const half = Math.floor(sorted.length / 2);
  const upper = sorted[half];
  if (upper === undefined || sorted.length % 2 === 1) return upper;
  return (((sorted[half - 1] ?? upper) + upper) / 2) as T;
}

export function joinBytes(parts: readonly Uint8Array[]): Uint8Array {
  const all = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

/** Like `filter`, but a list that loses nothing is not copied: it may have millions of items. */
export function only<Item>(
  items: readonly Item[],
  keeps: (item: Item) => boolean,
): readonly Item[] {
  return items.every(keeps) ? items : items.filter(keeps);
}

/** Like `map`, without the undefined results. `flatMap` takes several times as long. */
export function mapSome<Item, Result>(
  items: readonly Item[],
  map: (item: Item, index: number) => Result | undefined,
): Result[] {
  const results: Result[] = [];
  items.forEach((item, index) => {
    const result = map(item, index);
    if (result !== undefined) results.push(result);
  });
  return results;
}

/** `Map.getOrInsertComputed`, which Node 20 lacks. */
export function entryOf<Key, Value>(
  map: { get(key: Key): Value | undefined; set(key: Key, value: Value): unknown },
  key: Key,
  make: () => NoInfer<Value>,
): Value {
  let value = map.get(key);
  if (value === undefined) map.set(key, (value = make()));
  return value;
}
