/** Parses JSON without throwing, tells objects from other values, and rewrites texts in JSON. */

export type JsonObject = Readonly<Record<string, unknown>>;

export function isObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Parses JSON. Returns undefined if the text is not JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * The callbacks of `rewriteJson`. `key` is the name of the field that holds the value, or that
 * holds its list. In a list like `["--token", "abc"]`, it is the option before the value.
 */
export interface JsonRewrite {
  readonly text: (key: string, text: string) => string;
  /** Called before the object's fields are rewritten. */
  readonly object?: (key: string, object: JsonObject) => JsonObject;
  /** Rewrites a field's name. Names that become equal get a number, as in `name (2)`. */
  readonly name?: (name: string) => string;
}

/** Values nested deeper than this become null: `JSON.parse` accepts them, but our stack can't. */
const DEPTH_LIMIT = 200;

/** Rewrites all strings and objects in a JSON value. Unchanged parts are not copied. */
export function rewriteJson<Json>(json: Json, rewrite: JsonRewrite): Json {
  const visit = (key: string, value: unknown, depth: number): unknown => {
    if (typeof value === "string") return rewrite.text(key, value);
    if (depth > DEPTH_LIMIT) return null;
    if (Array.isArray(value)) {
      const items = value.map((item, at) => visit(optionIn(value[at - 1]) ?? key, item, depth + 1));
      return items.every((item, at) => Object.is(item, value[at])) ? value : items;
    }
    if (!isObject(value)) return value;
    const object = rewrite.object?.(key, value) ?? value;
    const fields = Object.keys(object).map(
      (name) => [name, visit(name, object[name], depth + 1)] as const,
    );
    const isSame = fields.every(([name, field]) => Object.is(field, object[name]));
    const rewritten = isSame ? object : Object.fromEntries(fields);
    return rewrite.name === undefined ? rewritten : renameFields(rewritten, rewrite.name);
  };
  return visit("", json, 0) as Json;
}

function renameFields(object: JsonObject, rename: (name: string) => string): JsonObject {
  const names = Object.keys(object);
  // Rename each only once: a name may hold JSON with such names, and the work would multiply.
  const renamed = names.map((name) => rename(name));
  if (renamed.every((name, at) => name === names[at])) return object;

  const taken = new Set(names);
  // Counting on from the last number keeps this linear, however many names become equal.
  const lastNumbers = new Map<string, number>();
  const fields = names.map((name, at) => {
    const wanted = renamed[at] ?? name;
    if (wanted === name) return [name, object[name]] as const;
    let free = wanted;
    while (taken.has(free)) {
      const number = (lastNumbers.get(wanted) ?? 1) + 1;
      lastNumbers.set(wanted, number);
      free = `${wanted} (${number})`;
    }
    taken.add(free);
    return [free, object[name]] as const;
  });
  return Object.fromEntries(fields);
}

function optionIn(item: unknown): string | undefined {
  return typeof item === "string" && /^-[\w.-]+$/.test(item) ? item : undefined;
}
