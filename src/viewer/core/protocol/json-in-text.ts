/** Rewrites the JSON inside a text, such as the object in `apply {"key":"x"} at 7`. */
import { EditedText, type JsonRewrite, parseJson, rewriteJson } from "../base/index.ts";
import { type Span, isBeforeJsonLine, jsonSpans } from "./json-spans.ts";

interface RewrittenText {
  readonly text: string;
  /** There are quotes outside the values that were found, so some JSON may be damaged. */
  readonly hasStrayQuotes: boolean;
}

/**
 * Replaces each JSON value in a text by what `rewrite` makes of it. Of a value that is cut off, the
 * whole parts are rewritten, and a string as far as it goes, unless it is a loose one.
 */
export function rewriteJsonInText(text: string, rewrite: JsonRewrite): RewrittenText {
  const edited = new EditedText(text);
  let hasStrayQuotes = false;
  let done = 0;
  for (const span of jsonSpans(text)) {
    const { start, end, isCutOff } = span;
    hasStrayQuotes ||= isCutOff || text.indexOf('"', done) < start;
    done = end;
    if (isLooseString(text, span)) continue;

    const source = text.slice(start, end);
    const rewritten = isCutOff ? rewriteUnclosed(source, rewrite) : rewriteExactly(source, rewrite);
    if (rewritten !== source) edited.replace(start, end, rewritten);
  }

  return { text: edited.toString(), hasStrayQuotes: hasStrayQuotes || text.includes('"', done) };
}

/** Rewrites the part of each loose string that is JSON. */
export function rewriteLooseStrings(text: string, rewrite: JsonRewrite): string {
  if (!text.includes('\\"')) return text;

  const edited = new EditedText(text);
  for (const span of jsonSpans(text)) {
    if (!isLooseString(text, span)) continue;

    // A space stands in for the rest: at a text's end, `docker://nginx:latest` has a password's form.
    const source = text.slice(span.start, span.end);
    const rewritten = rewriteUnclosed(`${source} `, rewrite).replace(/ $/, "");
    if (rewritten !== source) edited.replace(span.start, span.end, rewritten);
  }

  return edited.toString();
}

/** Whether a string may go on in a way that JSON forbids, such as with a tab or with Go's `\x01`. */
function isLooseString(text: string, { end, isCutOff }: Span): boolean {
  return isCutOff && end < text.length && !isBeforeJsonLine(text, end);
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
