/** Rewrites the JSON inside a text, such as the object in `apply {"key":"x"} at 7`. */
import { EditedText, type JsonRewrite, parseJson, rewriteJson } from "../../base/index.ts";
import { isBeforeJsonLine, jsonSpans } from "./json-spans.ts";

interface RewrittenText {
  readonly text: string;
  /** There are quotes outside the values that were found, so some JSON may be damaged. */
  readonly hasStrayQuotes: boolean;
}

/**
 * Replaces each JSON value in a text by what `rewrite` makes of it. Of a value that is cut off, the
 * whole parts are rewritten.
 */
export function rewriteJsonInText(text: string, rewrite: JsonRewrite): RewrittenText {
  const edited = new EditedText(text);
  let hasStrayQuotes = false;
  let done = 0;
  for (const { start, end, isCutOff } of jsonSpans(text)) {
    if (isCutOff) {
      hasStrayQuotes = true;
      continue;
    }

    hasStrayQuotes ||= text.indexOf('"', done) < start;
    done = end;

    const source = text.slice(start, end);
    const rewritten = rewriteExactly(source, rewrite);
    if (rewritten !== source) edited.replace(start, end, rewritten);
  }
  return { text: edited.toString(), hasStrayQuotes: hasStrayQuotes || text.includes('"', done) };
}

/** Rewrites each string that has a quote in it and breaks off, as far as it goes. */
export function rewriteCutOffStrings(text: string, rewrite: JsonRewrite): string {
  if (!text.includes('\\"')) return text;

  const edited = new EditedText(text);
  for (const { start, end, isCutOff } of jsonSpans(text)) {
    if (!isCutOff) continue;

    const source = text.slice(start, end);
    const goesOn = end < text.length && !isBeforeJsonLine(text, end);
    const rewritten = goesOn ? rewriteStart(source, rewrite) : rewriteUnclosed(source, rewrite);
    if (rewritten !== source) edited.replace(start, end, rewritten);
  }
  return edited.toString();
}

/**
 * Rewrites the start of a string that goes on in a way that JSON forbids. A space stands in for the
 * rest, because at a text's end `docker://nginx:latest` would be taken for a cut-off password.
 */
function rewriteStart(source: string, rewrite: JsonRewrite): string {
  return rewriteUnclosed(`${source} `, rewrite).replace(/ $/, "");
}

function rewriteUnclosed(source: string, rewrite: JsonRewrite): string {
  return rewriteExactly(`${source}"`, rewrite).slice(0, -1);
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
