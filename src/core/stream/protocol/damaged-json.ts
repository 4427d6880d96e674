/** Masks the secrets in JSON that is cut off or damaged, and so can't be parsed. */
import { EditedText, MASK, isSecretField, maskForms } from "../../base/index.ts";
import { isBeforeJsonLine } from "./json-spans.ts";

/** Matches a brace, or a field of a pair up to the quote before its text. */
const PAIR_PART = /[{}]|(?:^|")(key|name|value|latest)"\s*:\s*"/g;
/** Matches an option in a list of arguments, up to the quote before its value. */
const OPTION = /"(-[\w.-]+)"\s*,\s*(?=")/g;
/** Matches the last word before a line that begins with a bracket. */
const LAST_WORD = /(?<![^\s"])[^\s"]+(?=\r?\n[[{])/g;

export function maskDamagedJson(text: string): string {
  const masked = maskOptions(maskPairs(text));
  return /^[[{]/.test(masked) ? maskLineEnds(masked) : masked;
}

/**
 * Masks the value of a pair whose name is a secret's, as in `{"key":"db/password","value":"hunt`.
 * The two may come in either order, with other fields between them, but no brace.
 */
function maskPairs(text: string): string {
  const masked = new EditedText(text);
  let name: string | undefined;
  let value: { readonly start: number; readonly end: number } | undefined;

  PAIR_PART.lastIndex = 0;
  for (let part = PAIR_PART.exec(text); part !== null; part = PAIR_PART.exec(text)) {
    const [, field] = part;
    if (field === undefined) {
      name = undefined;
      value = undefined;
      continue;
    }

    const start = PAIR_PART.lastIndex;
    const end = endOfString(text, start);
    PAIR_PART.lastIndex = end;
    if (field === "key" || field === "name") name = text.slice(start, end);
    else value = { start, end };

    if (name === undefined || value === undefined) continue;
    if (!isSecretField(name, text.slice(value.start, value.end))) continue;
    masked.replace(value.start, value.end, MASK);
    value = undefined;
  }
  return masked.toString();
}

/** Masks the argument after an option whose name is a secret's, as in `["--token", "hunt`. */
function maskOptions(text: string): string {
  const masked = new EditedText(text);
  OPTION.lastIndex = 0;
  for (let found = OPTION.exec(text); found !== null; found = OPTION.exec(text)) {
    const [, option = ""] = found;
    const start = OPTION.lastIndex + 1;
    const end = endOfString(text, start);
    if (!isSecretField(option, text.slice(start, end))) continue;

    masked.replace(start, end, MASK);
    OPTION.lastIndex = end;
  }
  return masked.toString();
}

/** Finds the closing quote. Without one, the string lasts to the end of its line. */
function endOfString(text: string, start: number): number {
  let at = start;
  while (at < text.length && text[at] !== '"' && text[at] !== "\n") at += text[at] === "\\" ? 2 : 1;
  return Math.min(at, text.length);
}

/**
 * Masks a URL that was cut off before its `@` in one of several lines of JSON. Such a password is
 * otherwise recognised only at the end of the whole text.
 */
function maskLineEnds(text: string): string {
  const masked = new EditedText(text);
  for (const { 0: word, index } of text.matchAll(LAST_WORD)) {
    const end = index + word.length;
    if (isBeforeJsonLine(text, end)) masked.replace(index, end, maskForms(word));
  }
  return masked.toString();
}
