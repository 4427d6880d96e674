/**
 * Splits objects into texts and numbers. Messages repeat earlier ones and differ in a number or
 * two, such as the commit index: so their texts are stored once, as a template.
 */
import { copyString, requireValue } from "#viewer/core/base/index.ts";

/** An object whose values are strings, numbers, booleans, null or objects of the same sort. */
type Fields = Readonly<Record<string, unknown>>;

export interface Template {
  /** The first object that had this template's field names and strings. */
  readonly fields: Fields;
  readonly numbers: readonly number[];
}

/** The longest string that is stored. The cluster truncates its fields to the same length. */
const TEXT_LIMIT = 4_096;
/**
 * The longest word in a node's `state`. A long state is cut word by word, so that one long word
 * can't push out the roles after it.
 */
const WORD_LIMIT = 1_024;
const WORDS_LIMIT = 64;
const TEMPLATE_BYTES = 500;

export class TemplateTable {
  /** The estimated memory of all templates, in bytes. */
  bytes = 0;
  readonly #all: Template[] = [];
  readonly #indexByKey = new Map<string, number>();

  /**
   * Returns the index of the object's template, adding one if needed. The object's numbers are
   * appended to `numbers`.
   */
  indexOf(object: object, numbers: number[]): number {
    const fields = shorten(object as Fields);
    const key = split(fields, numbers);
    const known = this.#indexByKey.get(key);
    if (known !== undefined) return known;
    const index = this.#all.length;
    this.#indexByKey.set(copyString(key), index);
    this.#all.push({ fields, numbers: [...numbers] });
    this.bytes += TEMPLATE_BYTES + 4 * key.length;
    return index;
  }

  at(index: number): Template {
    return requireValue(this.#all[index], "a template is written before it is read");
  }
}

/**
 * Joins the field names and strings into the template's key, and appends the numbers to `numbers`.
 */
function split(fields: Fields, numbers: number[]): string {
  let key = "";
  for (const name of Object.keys(fields)) {
    const value = fields[name];
    if (typeof value === "number") {
      numbers.push(value);
      key += `${name};`;
    } else if (name === "logTerms" && typeof value === "string") {
      // `logTerms` is a string, but its numbers change with every entry, so they are split off too.
      const shape = value.replaceAll(/\d+/g, (digits) => {
        numbers.push(Number(digits));
        return "0";
      });
      key += `${name}=${shape.length}:${shape}`;
    } else if (typeof value === "string") {
      key += `${name}=${value.length}:${value}`;
    } else if (typeof value === "boolean" || value === null) {
      key += `${name}=${value};`;
    } else {
      key += `${name}{${split(value as Fields, numbers)}}`;
    }
  }

  return key;
}

/** Truncates the strings that are too long. Returns the same object if there are none. */
function shorten(fields: Fields): Fields {
  let short: Record<string, unknown> | undefined;
  for (const name of Object.keys(fields)) {
    const value = fields[name];
    const kept =
      typeof value === "object" && value !== null ? shorten(value as Fields) : cut(name, value);
    if (kept === value) continue;
    short ??= { ...fields };
    short[name] = kept;
  }

  return short ?? fields;
}

function cut(name: string, value: unknown): unknown {
  if (typeof value !== "string" || value.length <= TEXT_LIMIT) return value;
  return copyString(name === "state" ? cutWords(value) : value.slice(0, TEXT_LIMIT));
}

function cutWords(state: string): string {
  const words = state.split("|", WORDS_LIMIT).map((word) => word.trim());
  // End a truncated word with “…”. If it ended with a space, `parseNodeState` would trim that off.
  return words.map((w) => (w.length > WORD_LIMIT ? `${w.slice(0, WORD_LIMIT)}…` : w)).join("|");
}
