/** Groups, sums and medians of lists. */

/**
 * From this length on, `groupBy` counts the groups' sizes first. An array that grows item by item
 * leaves twice its size as garbage, which matters for long lists.
 */
const LONG = 20_000;

/** Groups items by a key, like `Map.groupBy`, which the oldest browsers lack. */
export function groupBy<Item, Key>(
  items: Iterable<Item>,
  keyOf: (item: Item) => Key,
): Map<Key, [Item, ...Item[]]> {
  if (Array.isArray(items) && items.length >= LONG) return groupCounted(items as Item[], keyOf);
  const groups = new Map<Key, [Item, ...Item[]]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group === undefined) {
      groups.set(key, [item]);
    } else {
      group.push(item);
    }
  }

  return groups;
}

/** `groupBy` for long lists: counts the items of each group, then allocates it only once. */
function groupCounted<Item, Key>(
  items: readonly Item[],
  keyOf: (item: Item) => Key,
): Map<Key, [Item, ...Item[]]> {
  const numbers = new Map<Key, number>();
  const groupAt = new Uint8ClampedArray(items.length);
  const sizes: number[] = [];
  const nextNumber = (): number => sizes.push(0) - 1;
  let lastKey: Key | undefined;
  let number = 0;

  items.forEach((item, index) => {
    const key = keyOf(item);
    // Skip the lookup if the key is that of the previous item, as it usually is.
    if (index === 0 || key !== lastKey) number = entryOf(numbers, key, nextNumber);
    lastKey = key;
    groupAt[index] = number;
    (sizes[number] as number) += 1;
  });

  const lists = sizes.map((size) => items.slice(0, size));
  sizes.fill(0);

  items.forEach((item, index) => {
    // `groupAt` stores one byte for each item, so groups from number 255 on are looked up again.
    const own = (groupAt[index] === 255 ? numbers.get(keyOf(item)) : groupAt[index]) as number;
    const filled = sizes[own] as number;
    (lists[own] as Item[])[filled] = item;
    sizes[own] = filled + 1;
  });

  const groups = new Map<Key, [Item, ...Item[]]>();
  numbers.forEach((own, key) => groups.set(key, lists[own] as [Item, ...Item[]]));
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

/** Like `map`, but drops undefined results. `flatMap` would take several times as long. */
export function mapSome<Item, Result>(
  items: readonly Item[],
  map: (item: Item, index: number) => Result | undefined,
): Result[] {
  const results: unknown[] = items.slice();
  let length = 0;

  items.forEach((item, index) => {
    const result = map(item, index);
    if (result === undefined) return;
    results[length] = result;
    length += 1;
  });

  results.length = length;
  return results as Result[];
}

/**
 * Returns the value for a key, after creating and storing it if it is missing. This is
 * `Map.getOrInsertComputed`, which the oldest browsers lack.
 */
export function entryOf<Key, Value>(
  map: { get(key: Key): Value | undefined; set(key: Key, value: Value): unknown },
  key: Key,
  make: () => NoInfer<Value>,
): Value {
  let value = map.get(key);
  if (value === undefined) {
    value = make();
    map.set(key, value);
  }
  return value;
}

export function sumOf(numbers: readonly number[]): number {
  return numbers.reduce((sum, number) => sum + number, 0);
}

/** Whether two lists have the very same items, in the same order. */
export function isSameList(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((item, index) => item === b[index]);
}
