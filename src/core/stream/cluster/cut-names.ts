/** The one way to cut a name: it keeps the parts where it differs from the other names. */

/** The result is longer than `letters` if the parts that differ need more. */
export type CutName = (name: string, letters: number) => string;

/** Names by their parts: they differ where the tree branches. */
type NameTree = Map<string, NameTree>;

/** A letter with its marks, or a number: half of one would read as another number. */
const PART = /\d{1,5}|\P{Mark}\p{Mark}*|\p{Mark}+/gu;
/** How many parts of its beginning a name keeps before the part that differs. */
const HEAD = 4;
/** The most letters for the parts that differ. */
const MOST_NEEDED = 20;
const CACHED_LISTS = 16;
/** A cluster changes far more often than its names. */
const cache = new Map<string, CutName>();

/** Calls `names` only once a name has to be cut. */
export function nameCutter(names: () => Iterable<string>): CutName {
  let cut: CutName | undefined;
  return (name, letters) =>
    name.length <= letters ? name : (cut ??= cachedCutter([...names()]))(name, letters);
}

/** The most letters with which the name fits; 0 if even its shortest form is too wide. */
export function lettersThatFit(
  name: string,
  cut: CutName,
  fits: (text: string) => boolean,
): number {
  let letters = name.length;
  while (letters > 0 && !fits(cut(name, letters))) letters--;
  return letters;
}

function cachedCutter(names: readonly string[]): CutName {
  const key = names.join("\n");
  const cut = cache.get(key) ?? createCutter(names);
  if (cache.size > CACHED_LISTS) cache.clear();
  cache.set(key, cut);
  return cut;
}

function createCutter(names: readonly string[]): CutName {
  const tree = treeOf(names);
  const owners = new Map(names.map((name) => [name, name]));
  const results = new Map<string, string[]>();
  const cut: CutName = (name, letters) => {
    const parts = name.match(PART) ?? [];
    const needed = branchesOf(parts, tree);
    let short = cutAround(parts, needed, letters);
    // No part tells “aaaa…a” from one with another “a”: a number has to.
    for (let n = names.indexOf(name) + 1; (owners.get(short) ?? name) !== name; n++) {
      short = `${cutAround(parts, needed, letters - `#${n}`.length)}#${n}`;
    }
    owners.set(short, name);
    return short;
  };
  return (name, letters) => {
    const known = results.get(name) ?? [];
    results.set(name, known);
    return (known[letters] ??= cut(name, letters));
  };
}

function treeOf(names: readonly string[]): NameTree {
  const root: NameTree = new Map();
  for (const name of names) {
    let tree = root;
    for (const part of [...(name.match(PART) ?? []), ""]) {
      const next: NameTree = tree.get(part) ?? new Map();
      tree.set(part, next);
      tree = next;
    }
  }
  return root;
}

/** The indexes of the parts at which another name goes on differently, the last one first. */
function branchesOf(parts: readonly string[], root: NameTree): readonly number[] {
  const branches: number[] = [];
  let tree: NameTree | undefined = root;
  for (const [index, part] of [...parts, ""].entries()) {
    if ((tree?.size ?? 0) > 1) branches.unshift(Math.min(index, parts.length - 1));
    tree = tree?.get(part);
  }
  return branches;
}

/** Leaves out the middle, else the end, else whatever is far from the needed parts. */
function cutAround(parts: readonly string[], needed: readonly number[], letters: number): string {
  const all = [...parts.keys()];
  const lengths = parts.map((part) => (/^\d+$/.test(part) ? part.length : 1));
  if (lengths.reduce((sum, length) => sum + length, 0) <= letters) return parts.join("");
  const fromBothEnds = all.flatMap((index) => [index, parts.length - 1 - index]);
  const [last = 0] = needed;
  const near = [...all.slice(0, HEAD), ...all.slice(0, last).toReversed(), ...all.slice(last)];
  const kept =
    [fromBothEnds, all]
      .map((order) => keptParts(lengths, [], order, letters))
      .find((some) => needed.every((index) => some.has(index))) ??
    keptParts(lengths, needed, near, letters);
  const text = parts.map((part, index) => (kept.has(index) ? part : "…")).join("");
  return text.replaceAll(/[.:]?…[.…]*/g, "…");
}

/** The needed parts, and the others in their order until one doesn't fit. A gap takes a letter. */
function keptParts(
  lengths: readonly number[],
  needed: readonly number[],
  others: readonly number[],
  letters: number,
): ReadonlySet<number> {
  const kept = new Set<number>();
  const gapAt = (index: number): number => Number(index in lengths && !kept.has(index));
  let length = 1;
  for (const [rank, index] of [...needed, ...others].entries()) {
    if (kept.has(index)) continue;
    length += (lengths[index] ?? 0) - 1 + gapAt(index - 1) + gapAt(index + 1);
    if (length > (rank < needed.length ? MOST_NEEDED : letters)) break;
    kept.add(index);
  }
  return kept;
}
