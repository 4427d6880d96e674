/**
 * Splits and indents valid JSON as text. Parsing it and writing it again would round long numbers,
 * reorder keys and drop repeated ones.
 */

/** A string, an empty object or array, a punctuation mark, or white space. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g;
/** Characters that are invisible, or that change the direction of the text around them. */
const INVISIBLE = /[\u007f-\u009f\u061c\u200b-\u200f\u2028-\u202e\u2060-\u2069\ufeff]/g;
/** Deeper levels are not indented further, or hostile nesting would make the text huge. */
const DEPTH_LIMIT = 10;

function depthChange(token: string): number {
  if (token === "{" || token === "[") return 1;
  return token === "}" || token === "]" ? -1 : 0;
}

/** The texts of an array's items, or the text itself if it is no array. */
export function itemsOf(json: string): readonly string[] {
  if (!json.trimStart().startsWith("[")) return [json];
  const items: string[] = [];
  let start = json.indexOf("[") + 1;
  let depth = 0;
  for (const { 0: token, index } of json.matchAll(TOKEN)) {
    if (depth === 1 && (token === "," || token === "]")) {
      items.push(json.slice(start, index).trim());
      start = index + 1;
    }
    depth += depthChange(token);
  }

  return items;
}

/** Puts each field on its own line, and writes invisible characters as escapes. */
export function indented(json: string): string {
  let depth = 0;
  return json.replace(TOKEN, (token) => {
    const change = depthChange(token);
    depth += change;
    const newLine = `\n${"  ".repeat(Math.min(depth, DEPTH_LIMIT))}`;
    if (change > 0 || token === ",") return token + newLine;
    if (change < 0) return newLine + token;
    return token === ":" ? ": " : token.trim().replace(INVISIBLE, escaped);
  });
}

function escaped(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}
