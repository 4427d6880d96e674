/** Rewrites terms that are joined by arrows or dashes, as in "a: 1 -> 1 -> 4", with spaces. */

/** Two numbers that may mean all numbers from one to the other. */
export const RANGE = /^[[({]?\d+-\d+[\])}]?$/;

const TERM = String.raw`[1-9]\d{0,2}`;
const ARROW = "-+>|=>|[→⇒]";
const DASH = "[-–—]";
/** A name, then terms with the same sign between each two, then only a bracket or remarks. */
const CHAIN = new RegExp(
  String.raw`^(.*?[\p{L}:].*?)(?<=[ :=>→⇒[({])` +
    String.raw`(${TERM} *(${ARROW}|${DASH}) *${TERM}(?: *\3 *${TERM})*)([\])}]?(?: *\(\p{L}.*)? *)$`,
  "u",
);
/** Terms or cells come before the chain, so it isn't the whole log. */
const HAS_TERMS = /\d[ >→⇒–—-]+\d|[:[] *\d+ |[\t|;,]/;
const INDEXES = /^\W*(?:(?:log )?(?:index|indexes|indices|idx) +)?1 +2\b/i;

interface Chain {
  readonly before: string;
  readonly terms: readonly number[];
  readonly after: string;
  readonly hasDashes: boolean;
  readonly hasSpaces: boolean;
  /** Its first number can't be the end of the name, unlike in "Server 1 -> 4". */
  readonly isAfterName: boolean;
}

export function withoutChains(lines: readonly string[]): readonly string[] {
  // Below indexes, a dash that stands alone is a missing entry.
  const hasIndexes = lines.some((line) => INDEXES.test(line));
  const chains = lines
    .map(chainIn)
    .map((chain) => (hasIndexes && chain?.hasDashes && chain.hasSpaces ? undefined : chain));

  // Two numbers alone may be a name and a term, or an index and a term. A lone chain may be a date.
  const found = chains.filter((chain) => chain !== undefined);
  const clear = found.filter(
    (each) => each.terms.length > 2 && (found.length > 1 || !mayBeDate(each)),
  );

  return lines.map((line, at) => {
    const chain = chains[at];
    if (chain === undefined) return line;
    const { before, terms, after, hasDashes, hasSpaces, isAfterName } = chain;
    const [first = 0, second = 0] = terms;
    const isHabit = clear.some((each) => each.hasDashes === hasDashes);
    const isRange = hasDashes && terms.length === 2 && second > first + 1;

    if (isRange && (isHabit || isAfterName || !hasSpaces)) return before + terms.join("-") + after;
    return isHabit || (isAfterName && !hasDashes) ? before + terms.join(" ") + after : line;
  });
}

function mayBeDate({ terms, hasDashes, hasSpaces, isAfterName }: Chain): boolean {
  return terms.length === 3 && hasDashes && !hasSpaces && !isAfterName;
}

function chainIn(line: string): Chain | undefined {
  const [, before, chain = "", sign = "", after = ""] = CHAIN.exec(line) ?? [];
  if (before === undefined || HAS_TERMS.test(before)) return undefined;

  return {
    before,
    terms: chain.split(/\D+/).map(Number),
    after,
    hasDashes: new RegExp(`^${DASH}$`).test(sign),
    hasSpaces: chain.includes(" "),
    isAfterName: /[:=>→⇒[({–—-] *$/.test(before),
  };
}
