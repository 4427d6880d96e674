/**
 * Finds the first pattern in a table that matches a message. Results are cached, because an outage
 * repeats a few messages very often.
 */
import { copyString, memoizeWeak } from "#viewer/core/base/index.ts";
import { sharedName } from "./records/shared-names.ts";

interface Row {
  readonly pattern: RegExp;
}

interface Match<Line> {
  readonly line: Line;
  /** The whole message, then the pattern's groups. */
  readonly found: readonly string[];
}

/** The cached matches of one table, by message. `false` means that no pattern matches. */
interface MatchCache {
  readonly known: Map<string, Match<Row> | false>;
  /** The number of messages since the last cache hit. */
  misses: number;
}

/**
 * The cache's policy. It stores one in `oneIn` new messages, up to `most` messages of at most
 * `letters` characters. After `mostMisses` misses in a row only one in `seldom` messages is looked
 * up, which keeps the cache cheap for logs without repeats.
 */
const CACHE = { oneIn: 7, most: 200, letters: 1_000, mostMisses: 2_000, seldom: 61 } as const;
const cacheOf = memoizeWeak((): MatchCache => ({ known: new Map(), misses: 0 }));
let unknown = 0;

/**
 * Returns the first row that matches `message`. `table` must be a constant, since it is the cache's
 * key. `alike` is the cache for messages that differ from this one only in digits.
 */
export function firstMatch<Line extends Row>(
  table: readonly Line[],
  message: string,
  alike?: AlikeMessages,
): Match<Line> | undefined {
  if (alike !== undefined) return alike.firstMatch(table, message);
  if (message.length > CACHE.letters) return search(table, message);

  const cache = cacheOf(table);
  const { known } = cache;
  cache.misses += 1;
  const { misses } = cache;
  const isUseful = misses < CACHE.mostMisses;
  if (!isUseful && misses % CACHE.seldom !== 0) return search(table, message);

  const remembered = known.get(message) as Match<Line> | false | undefined;
  if (remembered !== undefined) {
    cache.misses = 0;
    return remembered || undefined;
  }

  unknown = (unknown + 1) % CACHE.oneIn;
  if (unknown !== 0) return search(table, message);

  if (known.size >= CACHE.most) known.clear();
  const copy = copyString(message);
  const match = search(table, copy);
  known.set(copy, match ?? false);

  return match;
}

/** A table's cached result for messages that have the same length and differ only in digits. */
interface AlikeMatch {
  readonly table: readonly Row[];
  readonly length: number;
  /** The rows before the match that depend on specific digits, and so must be tried each time. */
  readonly digitRows: readonly Row[];
  readonly match: Match<Row> | undefined;
  /** The capture groups that contain variable digits, with their offsets in the message. */
  readonly variableGroups: readonly { readonly group: number; readonly from: number }[];
}

/** A hexadecimal id. Its digits don't count as variable, because a member keeps its id. */
const ID = /\b(?=\d*[a-f])[\da-f]{8,}\b/g;

/** The offsets of the digits that may vary between otherwise equal messages. */
export function digitsIn(message: string): readonly number[] {
  const bare = message.replaceAll(ID, (id) => " ".repeat(id.length));
  return Array.from(bare.matchAll(/\d/g), ({ index }) => index);
}

/** Caches matches for messages that differ only in digits, and so match at the same offsets. */
export class AlikeMessages {
  readonly #known: AlikeMatch[] = [];

  firstMatch<Line extends Row>(table: readonly Line[], message: string): Match<Line> | undefined {
    const { digitRows, match, variableGroups } = this.#knownOf(table, message);
    const own = search(digitRows, message);
    if (own !== undefined || match === undefined) return own as Match<Line> | undefined;
    const found = match.found.slice();
    found[0] = message;
    for (const { group, from } of variableGroups) {
      found[group] = sharedName(message.slice(from, from + (found[group] as string).length));
    }
    return { line: match.line as Line, found };
  }

  #knownOf(table: readonly Row[], message: string): AlikeMatch {
    for (const known of this.#known) {
      if (known.table === table && known.length === message.length) return known;
    }

    const otherRows = table.filter(({ pattern }) => !dependsOnDigits(pattern));
    const match = search(otherRows, message);
    const before = table.slice(0, match && table.indexOf(match.line));
    const digitRows = before.filter(({ pattern }) => dependsOnDigits(pattern));
    const { pattern } = match?.line ?? {};
    const groups = pattern && new RegExp(pattern, `${pattern.flags}d`).exec(message)?.indices;
    const digits = digitsIn(message);

    const variableGroups = (groups ?? []).flatMap((span: readonly number[] | undefined, group) => {
      const [from = 0, to = 0] = span ?? [];
      return group > 0 && digits.some((at) => at >= from && at < to) ? { group, from } : [];
    });

    const known = { table, length: message.length, digitRows, match, variableGroups };
    this.#known.push(known);
    return known;
  }
}

/** Whether a pattern depends on specific digits: it has a literal digit or a backreference. */
const dependsOnDigits = memoizeWeak((pattern: RegExp): boolean =>
  /\d|\\k</.test(pattern.source.replaceAll(/0-9|\{\d+,?\d*\}/g, "")),
);

function search<Line extends Row>(
  table: readonly Line[],
  message: string,
): Match<Line> | undefined {
  for (const line of table) {
    const groups = line.pattern.exec(message);
    if (groups === null) continue;
    const found = [message];
    for (let at = 1; at < groups.length; at += 1) found.push(sharedName(groups[at] as string));
    return { line, found };
  }
  return undefined;
}
