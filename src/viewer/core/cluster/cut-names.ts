/**
 * Abbreviates names, keeping the parts that distinguish them from each other.
 *
 * Cutting off the end would give "storage-eu-1-prod" and "storage-eu-2-prod" the same label. So the
 * names are put into a trie, and the parts at which it branches, here the digits, are always kept.
 */

/** Abbreviates a name to `letters` characters, or to more if it needs more to stay distinct. */
export type CutName = (name: string, letters: number) => string;

/** A trie of name parts. Names differ where it branches. */
type NameTree = Map<string, NameTree>;

/** A part is a letter with its marks, or a number, which would be misread if it were split. */
const PART = /\d{1,5}|\P{Mark}\p{Mark}*|\p{Mark}+/gu;
/** The number of leading parts to keep before the part that differs. */
const HEAD = 4;
/** The most letters for the parts that differ. */
const MOST_NEEDED = 20;
const CACHED_LISTS = 16;
/**
 * The cutters for recent lists of names. They are cached because a cluster changes far more often
 * than its names do.
 */
const cache = new Map<string, CutName>();

/**
 * Creates a function that abbreviates any of these names. It calls `names` only once a name is too
 * long.
 */
export function nameCutter(names: () => Iterable<string>): CutName {
  let cut: CutName | undefined;
  return (name, letters) => {
    if (name.length <= letters) return name;
    cut ??= cachedCutter([...names()]);
    return cut(name, letters);
  };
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
    // Names such as “aaaa” and “aaaaa” can abbreviate alike, so number them.
    for (let n = names.indexOf(name) + 1; (owners.get(short) ?? name) !== name; n++) {
      short = `${cutAround(parts, needed, letters - `#${n}`.length)}#${n}`;
    }
    owners.set(short, name);
    return short;
  };

  return (name, letters) => {
    const known = results.get(name) ?? [];
    results.set(name, known);
    known[letters] ??= cut(name, letters);
    return known[letters];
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

/** Returns the indexes of the parts where another name diverges, last index first. */
function branchesOf(parts: readonly string[], root: NameTree): readonly number[] {
  const branches: number[] = [];
  let tree: NameTree | undefined = root;
  for (const [index, part] of [...parts, ""].entries()) {
    if ((tree?.size ?? 0) > 1) branches.unshift(Math.min(index, parts.length - 1));
    tree = tree?.get(part);
  }
  return branches;
}

/**
 * Abbreviates a name so that its `needed` parts remain. It tries to drop the middle, then the end,
 * and finally whatever is far from the needed parts.
 */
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

/**
 * Chooses the parts to keep: the needed ones, and then others while they fit. Each “…” takes one
 * letter.
 */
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
