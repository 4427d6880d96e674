/** Tokenises a line of JSON, which may begin or end inside a string. */
import { parseJson } from "#viewer/core/base/index.ts";
import { CUT_MARK } from "../../search/line-block.ts";

export const TOKEN = /"(?:[^"\\]|\\.)*"|[[\]{}]|[^\s,:[\]{}"]+/g;
const FIRST_TEXT = /^"(?:[^"\\]|\\.)*"/;

export function valueOf(token: string): unknown {
  if (token.startsWith('"') && !token.includes("\\")) return token.slice(1, -1);
  return token === "null" ? null : (parseJson(token) ?? token);
}

export function endsInText(json: string): boolean {
  const bare = json.includes("\\") ? json.replaceAll(/\\./g, "") : json;
  let isOpen = false;
  for (let at = bare.indexOf('"'); at >= 0; at = bare.indexOf('"', at + 1)) isOpen = !isOpen;
  return isOpen;
}

/**
 * Rewrites one piece of a multi-line string, so that the string parses as a list of its lines.
 * `goesOn` says that the string continues in the next piece.
 */
export function asList(piece: string, isInText: boolean): readonly [json: string, goesOn: boolean] {
  const json = isInText ? `"${piece}`.replace(FIRST_TEXT, "$&]") : piece;
  if (!piece.endsWith("\\n") || !endsInText(json)) return [json, false];
  const [before, text] = atLastText(json.slice(0, -2));
  return [isInText && before === "" ? `${text}"` : `${before}[${text}"`, true];
}

/**
 * Closes JSON that was cut off inside a string. A partial message is kept and marked. A single word
 * is dropped, because a partial name would pass for another name.
 */
export function withCutMark(json: string): string {
  const [before, text] = atLastText(json.replace(/\\{1,8}(?:u\w{0,3})?>?$/, ""));
  const end = text.lastIndexOf(" ");
  return end < 0 ? before : `${before}${text.slice(0, end)}${CUT_MARK}"`;
}

/** Splits JSON that ends inside a string at that string's opening quote. */
function atLastText(json: string): readonly [before: string, text: string] {
  const at = json.length + 1 - (`${json}"`.match(TOKEN)?.at(-1)?.length ?? 1);
  return [json.slice(0, at), json.slice(at)];
}
