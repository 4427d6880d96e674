/** Masks the secrets in JSON that is cut off or damaged, and so can't be parsed. */
import { EditedText, MASK, isSecretField, maskForms } from "../base/index.ts";
import { isBeforeJsonLine } from "./json-spans.ts";

/** Matches a brace, or a field up to the quote before its text. */
const PAIR_PART = /[{}]|(?:^|")([\w-]+)"\s*:\s*"/g;
/** Matches an option in a list of arguments, up to the quote before its value. */
const OPTION = /(?:^|")(-[\w.-]+)"\s*,\s*(?=")/g;
/** Matches the last word before a line that begins with a bracket. */
const LAST_WORD = /(?<![^\s"])[^\s"]+(?=\r?\n[[{])/g;

export function maskDamagedJson(text: string): string {
  const masked = maskOptions(maskPairs(text));
  return /^[[{]/.test(masked) ? maskLineEnds(masked) : masked;
}

/** The text of a field, without its quotes. */
interface Field {
  readonly start: number;
  readonly end: number;
}

/** The fields of one object that can form a pair, and the number of braces around them. */
interface Pair {
  readonly depth: number;
  key?: Field;
  name?: Field;
  value?: Field;
  latest?: Field;
}

/** Masks the value of a pair whose name is a secret's, as in `{"key":"db/password","value":"hunt`. */
function maskPairs(text: string): string {
  const masked = new EditedText(text);
  const secrets = [...secretsOfPairs(text)].toSorted((a, b) => a.start - b.start);
  for (const { start, end } of secrets) masked.replace(start, end, MASK);
  return masked.toString();
}

/** Name and value may come in either order, with other fields and whole objects between them. */
function secretsOfPairs(text: string): ReadonlySet<Field> {
  const secrets = new Set<Field>();
  const open: Pair[] = [];
  let depth = 0;

  PAIR_PART.lastIndex = 0;
  for (let part = PAIR_PART.exec(text); part !== null; part = PAIR_PART.exec(text)) {
    const [brace, name] = part;
    if (name === undefined) {
      if (brace === "}" && open.at(-1)?.depth === depth) open.pop();
      depth += brace === "{" ? 1 : -1;
      continue;
    }

    const start = PAIR_PART.lastIndex;
    const end = endOfString(text, start);
    PAIR_PART.lastIndex = end;
    if (depth <= 0 && !followsComma(text, part.index)) open.pop();
    if (!isPairField(name)) continue;

    const pair = pairAt(open, depth);
    pair[name] = { start, end };
    for (const secret of secretsOf(pair, text)) secrets.add(secret);
  }

  return secrets;
}

/** Where no brace is left to hold an object's fields together, only the commas between them do. */
function followsComma(text: string, position: number): boolean {
  let before = position - 1;
  while (/\s/.test(text.charAt(before))) before -= 1;
  return text[before] === ",";
}

function isPairField(name: string): name is Exclude<keyof Pair, "depth"> {
  return name === "key" || name === "name" || name === "value" || name === "latest";
}

/** Returns the innermost of the open pairs, which is begun if there is none at this depth. */
function pairAt(open: Pair[], depth: number): Pair {
  const innermost = open.at(-1);
  if (innermost?.depth === depth) return innermost;

  const pair: Pair = { depth };
  open.push(pair);
  return pair;
}

function secretsOf({ key, name, value, latest }: Pair, text: string): readonly Field[] {
  const textOf = (field?: Field): string => (field ? text.slice(field.start, field.end) : "");
  const isSecret = (field: Field): boolean =>
    isSecretField(textOf(key), textOf(field)) || isSecretField(textOf(name), textOf(field));
  return [value, latest].filter((field) => field !== undefined).filter(isSecret);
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

/** Finds the closing quote. Without one, the string lasts until the next line of JSON. */
function endOfString(text: string, start: number): number {
  let at = start;
  while (at < text.length && text[at] !== '"') {
    if (text[at] === "\n" && isBeforeJsonLine(text, at)) return at;
    at += text[at] === "\\" ? 2 : 1;
  }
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
    const isCutOff = isBeforeJsonLine(text, end) && endsInString(text, end);
    if (isCutOff) masked.replace(index, end, maskForms(word));
  }
  return masked.toString();
}

/** Whether the line that ends here leaves a quote open. */
function endsInString(text: string, lineEnd: number): boolean {
  const line = text.slice(text.lastIndexOf("\n", lineEnd - 1) + 1, lineEnd);
  const quotes = line.replaceAll(/\\./g, "").match(/"/g) ?? [];
  return quotes.length % 2 === 1;
}
