/**
 * Parses the sequence view's search, such as `kind:append-entries from:node-2` or plain words. A
 * minus in front of a condition excludes what matches it.
 */
import { type Result, fail, ok, displayText } from "#viewer/core/base/index.ts";
import type { DeliveryOutcome } from "#viewer/core/protocol/index.ts";

const SEARCH_KEYS = ["kind", "from", "to", "node", "outcome", "term"] as const;
type SearchKey = (typeof SEARCH_KEYS)[number];

/** An event matches if it meets one condition for each key in `include`, and none in `exclude`. */
export interface SequenceSearch {
  readonly include: readonly SearchCondition[];
  readonly exclude: readonly SearchCondition[];
}

export interface SearchCondition {
  /** What the condition tests. `word` matches any part of a kind's or a node's name. */
  readonly key: SearchKey | "word";
  /** The text to look for, in lower case. */
  readonly text: string;
}

export const EMPTY_SEARCH: SequenceSearch = { include: [], exclude: [] };
export const MAX_SEARCH_LENGTH = 400;
const MAX_CONDITIONS = 32;
const OUTCOMES: readonly DeliveryOutcome[] = ["delivered", "dropped", "refused"];
/**
 * Matches one condition: an optional minus, an optional key with a colon, and a text that may be
 * quoted.
 */
const CONDITION = /(-?)(?:([\p{L}]+):)?(?:"([^"]*)("?)|([^\s"]+)|(?=\s|$))/uy;

/** Parses a search. If it is invalid, the result is a sentence that tells the viewer why. */
export function parseSearch(text: string): Result<SequenceSearch, string> {
  if (text.length > MAX_SEARCH_LENGTH) {
    return fail(
      `A search has at most ${MAX_SEARCH_LENGTH} characters; this one has ${text.length}.`,
    );
  }

  const include: SearchCondition[] = [];
  const exclude: SearchCondition[] = [];
  const source = text.trim();
  for (let at = 0; at < source.length;) {
    CONDITION.lastIndex = at;
    const match = CONDITION.exec(source);
    const condition =
      match === null || match[0] === "" ? fail(STRAY_QUOTE_TEXT) : conditionOf(match);
    if (!condition.ok) return condition;

    (match?.[1] === "-" ? exclude : include).push(condition.value);
    if (include.length + exclude.length > MAX_CONDITIONS) {
      return fail(`A search has at most ${MAX_CONDITIONS} words.`);
    }

    at = CONDITION.lastIndex;
    if (at < source.length && !/\s/u.test(source[at] ?? "")) return fail(STRAY_QUOTE_TEXT);

    while (/\s/u.test(source[at] ?? "")) at += 1;
  }

  return ok({ include, exclude });
}

const STRAY_QUOTE_TEXT =
  "A quotation mark stands inside of a word; put the whole word into quotation marks.";
const KEYS_TEXT = "kind:, from:, to:, node:, outcome: or term:";
const TERMS = /^(\d{1,15})(?:\.\.(\d{1,15}))?$/u;

function conditionOf([, minus, key, quoted, closing, bare]: RegExpExecArray): Result<
  SearchCondition,
  string
> {
  if (quoted !== undefined && closing === "") {
    return fail(`The quote before “${displayText(quoted, 40)}” is not closed.`);
  }

  const text = (quoted ?? bare ?? "").toLowerCase();
  if (key === undefined) {
    return text === "" ? fail(`Nothing follows “${minus ?? ""}”.`) : ok({ key: "word", text });
  }

  const name = key.toLowerCase();
  if (!isKey(name)) {
    const what = `Unknown filter “${displayText(key, 20)}:”. Use ${KEYS_TEXT}.`;
    return fail(`${what} Put words with a colon in quotes.`);
  }

  if (text === "") return fail(`Nothing follows ${name}:.`);
  if (name === "outcome" && !(OUTCOMES as readonly string[]).includes(text)) {
    return fail(`Unknown outcome “${displayText(text, 20)}”. Use delivered, dropped or refused.`);
  }

  if (name === "term" && termRangeOf(text) === undefined) {
    return fail(`“${displayText(text, 20)}” is not a term. Use term:3, or term:3..5 for 3 to 5.`);
  }

  return ok({ key: name, text });
}

/** The first and last term of `3` or `3..5`; undefined for other texts. */
export function termRangeOf(text: string): readonly [first: number, last: number] | undefined {
  const [, first, last] = TERMS.exec(text) ?? [];
  return first === undefined ? undefined : [Number(first), Number(last ?? first)];
}

function isKey(name: string): name is SearchKey {
  return (SEARCH_KEYS as readonly string[]).includes(name);
}

/** Returns a text as it must be written after a key in a search, with quotes if it needs them. */
export function quotedForSearch(text: string): string {
  const plain = text.replaceAll('"', "");
  return /[\s:]|^-|^$/u.test(plain) ? `"${plain}"` : plain;
}
