/** Finds the JSON inside a text, such as the object in `apply {"key":"x"} at 7`. */
import { type JsonRewrite, MASK, mayHoldSecret, parseJson, rewriteJson } from "../../base/index.ts";

/** Matches the start of an object, of a list of texts, or of a quoted text with a quote in it. */
const START = /[[{]\s*"|"[^"]*\\"/g;
/** A false start may cost a pass over the whole text, so the search gives up after this many. */
const FALSE_STARTS = 16;

/**
 * Replaces each JSON value in a text by what `rewrite` makes of it. Of a value that is cut off, the
 * whole parts are rewritten. If the search gives up, the rest of the text is masked, unless it can
 * hold no secret.
 */
export function rewriteJsonInText(text: string, rewrite: JsonRewrite): string {
  let rewritten = "";
  let done = 0;
  let from = 0;
  for (let falseStarts = 0; falseStarts < FALSE_STARTS;) {
    START.lastIndex = from;
    const start = START.exec(text)?.index;
    if (start === undefined) return rewritten + text.slice(done);
    const source = text.slice(start, endOfValue(text, start));
    const json = source === "" ? undefined : rewriteExactly(source, rewrite);
    if (json === undefined) {
      falseStarts += 1;
      from = start + 1;
      continue;
    }
    rewritten += text.slice(done, start) + json;
    done = start + source.length;
    from = done;
  }
  const rest = text.slice(from);
  return rewritten + text.slice(done, from) + (mayHoldSecret(rest) ? MASK : rest);
}

/** Matches a 64-bit integer that `JSON.parse` may round. */
const LONG_INTEGER = /(?<![\w.])\d{16,20}(?![\w.])/g;
/** The smallest such integer. It and those after it are still exact. */
const FIRST_STAND_IN = 1e15;

/**
 * Rewrites the source of a JSON value, or returns undefined if it is none. Exact numbers stand in
 * for the long integers meanwhile.
 */
function rewriteExactly(source: string, rewrite: JsonRewrite): string | undefined {
  const integers: string[] = [];
  const json = parseJson(
    source.replace(LONG_INTEGER, (digits) => {
      integers.push(digits);
      return `${FIRST_STAND_IN + integers.length - 1}`;
    }),
  );
  if (json === undefined) return undefined;
  const rewritten = rewriteJson(json, rewrite);
  if (rewritten === json) return source;
  return JSON.stringify(rewritten).replace(
    LONG_INTEGER,
    (digits) => integers[Number(digits) - FIRST_STAND_IN] ?? digits,
  );
}

/** Returns the position after the bracket or quote that closes the one at `start`, or `start`. */
function endOfValue(text: string, start: number): number {
  let depth = 0;
  let isInString = false;
  for (let at = start; at < text.length; at++) {
    const character = text[at];
    if (character === '"') isInString = !isInString;
    else if (isInString) {
      if (character === "\\") at += 1;
    } else if (character === "{" || character === "[") depth += 1;
    else if (character === "}" || character === "]") depth -= 1;
    if (depth === 0 && !isInString) return at + 1;
  }
  return start;
}
