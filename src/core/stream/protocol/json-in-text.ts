/** Rewrites the JSON inside a text, such as the object in `apply {"key":"x"} at 7`. */
import { EditedText, type JsonRewrite, parseJson, rewriteJson } from "../../base/index.ts";
import { jsonSpans } from "./json-spans.ts";

/**
 * Replaces each JSON value in a text by what `rewrite` makes of it. Of a value that is cut off, the
 * whole parts are rewritten.
 */
export function rewriteJsonInText(text: string, rewrite: JsonRewrite): string {
  const edited = new EditedText(text);
  for (const { start, end } of jsonSpans(text)) {
    const source = text.slice(start, end);
    const rewritten = rewriteExactly(source, rewrite);
    if (rewritten !== source) edited.replace(start, end, rewritten);
  }
  return edited.toString();
}

/** Matches a 64-bit integer that `JSON.parse` may round. */
const LONG_INTEGER = /(?<![\w.])\d{16,20}(?![\w.])/g;
/** The smallest such integer. It and those after it are still exact. */
const FIRST_STAND_IN = 1e15;

/** Rewrites the source of a JSON value. Exact numbers stand in for the long integers meanwhile. */
function rewriteExactly(source: string, rewrite: JsonRewrite): string {
  const integers: string[] = [];
  const json = parseJson(
    source.replace(LONG_INTEGER, (digits) => {
      integers.push(digits);
      return `${FIRST_STAND_IN + integers.length - 1}`;
    }),
  );

  const rewritten = rewriteJson(json, rewrite);
  if (rewritten === json) return source;
  return JSON.stringify(rewritten).replace(
    LONG_INTEGER,
    (digits) => integers[Number(digits) - FIRST_STAND_IN] ?? digits,
  );
}
