/** Finds the first of a table's patterns that a message fits. An outage repeats a few messages. */
import { copyString, memoizeWeak } from "../../../../core/base/index.ts";
import { sharedName } from "./records/shared-names.ts";

interface Row {
  readonly pattern: RegExp;
}

interface Match<Line> {
  readonly line: Line;
  /** The whole message, then the pattern's groups. */
  readonly found: readonly string[];
}

/** What is known of a table's messages. */
interface Memory {
  readonly known: Map<string, Match<Row> | false>;
  /** Since the last message that was known. */
  misses: number;
}

/**
 * One new message in so many is remembered. After `patience` new ones in a row, only one in
 * `seldom` is even looked up: where none repeats, that costs little.
 */
const REMEMBERED = { oneIn: 7, most: 200, letters: 1_000, patience: 2_000, seldom: 61 } as const;
const memoryOf = memoizeWeak((): Memory => ({ known: new Map(), misses: 0 }));
let unknown = 0;

/** `table`: a constant of the program. `alike`: what is known of messages like this one. */
export function firstMatch<Line extends Row>(
  table: readonly Line[],
  message: string,
  alike?: AlikeMessages,
): Match<Line> | undefined {
  if (alike !== undefined) return alike.firstMatch(table, message);
  if (message.length > REMEMBERED.letters) return search(table, message);
  const memory = memoryOf(table);
  const { known } = memory;
  memory.misses += 1;
  const { misses } = memory;
  const isPatient = misses < REMEMBERED.patience;
  if (!isPatient && misses % REMEMBERED.seldom !== 0) return search(table, message);
  const remembered = known.get(message) as Match<Line> | false | undefined;
  if (remembered !== undefined) {
    memory.misses = 0;
    return remembered || undefined;
  }
  unknown = (unknown + 1) % REMEMBERED.oneIn;
  if (unknown !== 0) return search(table, message);
  if (known.size >= REMEMBERED.most) known.clear();
  const copy = copyString(message);
  const match = search(table, copy);
  known.set(copy, match ?? false);
  return match;
}

/** What a table has for messages of one length that differ only in digits. */
interface AlikeMatch {
  readonly table: readonly Row[];
  readonly length: number;
  /** The rows before the match that tell digits apart, and must be tried each time. */
  readonly picky: readonly Row[];
  readonly match: Match<Row> | undefined;
  /** The groups of the match that may differ, and where each begins. */
  readonly open: readonly { readonly group: number; readonly from: number }[];
}

/** The digits of an id are no number: a member keeps its id. */
const ID = /\b(?=\d*[a-f])[\da-f]{8,}\b/g;

/** The places at which messages may have other digits, and still be alike. */
export function digitsIn(message: string): readonly number[] {
  const bare = message.replaceAll(ID, (id) => " ".repeat(id.length));
  return Array.from(bare.matchAll(/\d/g), ({ index }) => index);
}

/** Messages that differ only in `digitsIn` fit the same patterns, at the same places. */
export class AlikeMessages {
  readonly #known: AlikeMatch[] = [];

  firstMatch<Line extends Row>(table: readonly Line[], message: string): Match<Line> | undefined {
    const { picky, match, open } = this.#knownOf(table, message);
    const own = search(picky, message);
    if (own !== undefined || match === undefined) return own as Match<Line> | undefined;
    const found = match.found.slice();
    found[0] = message;
    for (const { group, from } of open)
      found[group] = sharedName(message.slice(from, from + (found[group] as string).length));
    return { line: match.line as Line, found };
  }

  #knownOf(table: readonly Row[], message: string): AlikeMatch {
    for (const known of this.#known)
      if (known.table === table && known.length === message.length) return known;
    const blind = table.filter(({ pattern }) => !isPicky(pattern));
    const match = search(blind, message);
    const before = table.slice(0, match && table.indexOf(match.line));
    const picky = before.filter(({ pattern }) => isPicky(pattern));
    const { pattern } = match?.line ?? {};
    const groups = pattern && new RegExp(pattern, `${pattern.flags}d`).exec(message)?.indices;
    const digits = digitsIn(message);
    const open = (groups ?? []).flatMap((span: readonly number[] | undefined, group) => {
      const [from = 0, to = 0] = span ?? [];
      return group > 0 && digits.some((at) => at >= from && at < to) ? { group, from } : [];
    });
    const known = { table, length: message.length, picky, match, open };
    this.#known.push(known);
    return known;
  }
}

/** It has a digit of its own, or refers back to a group. */
const isPicky = memoizeWeak((pattern: RegExp): boolean =>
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
