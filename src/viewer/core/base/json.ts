/** Parses JSON without throwing, tells objects from other values, and rewrites texts in JSON. */

export type JsonObject = Readonly<Record<string, unknown>>;

export function isObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Returns `before` if `now` has the same content, so that a change shows in the identity. */
export function keptIfSame<Value>(before: Value, now: Value): Value {
  return JSON.stringify(now) === JSON.stringify(before) ? before : now;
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
  /** May choose another rewrite for all that one of the object's fields holds. */
  readonly inField?: (object: JsonObject, name: string) => JsonRewrite | undefined;
}

/** Values nested deeper than this become null: `JSON.parse` accepts them, but our stack can't. */
const DEPTH_LIMIT = 200;

/** Rewrites all strings and objects in a JSON value. Unchanged parts are not copied. */
export function rewriteJson<Json>(json: Json, rewrite: JsonRewrite): Json {
  return visit("", json, rewrite, 0) as Json;
}

function visit(key: string, value: unknown, rewrite: JsonRewrite, depth: number): unknown {
  if (typeof value === "string") return rewrite.text(key, value);
  if (depth > DEPTH_LIMIT) return null;
  if (Array.isArray(value)) return visitItems(key, value, rewrite, depth + 1);
  if (!isObject(value)) return value;

  const object = visitFields(rewrite.object?.(key, value) ?? value, rewrite, depth + 1);
  return rewrite.name === undefined ? object : renameFields(object, rewrite.name);
}

function visitItems(
  key: string,
  list: readonly unknown[],
  rewrite: JsonRewrite,
  depth: number,
): readonly unknown[] {
  let copy: unknown[] | undefined;
  for (let at = 0; at < list.length; at += 1) {
    const option = at > 0 ? optionIn(list[at - 1]) : undefined;
    const item = visit(option ?? key, list[at], rewrite, depth);
    if (Object.is(item, list[at])) continue;

    copy ??= [...list];
    copy[at] = item;
  }
  return copy ?? list;
}

function visitFields(object: JsonObject, rewrite: JsonRewrite, depth: number): JsonObject {
  let copy: Record<string, unknown> | undefined;
  for (const name of Object.keys(object)) {
    const field = visit(name, object[name], rewrite.inField?.(object, name) ?? rewrite, depth);
    if (Object.is(field, object[name])) continue;

    // The copy has each name as its own, so even `__proto__` is assigned like any other.
    copy ??= { ...object };
    copy[name] = field;
  }
  return copy ?? object;
}

/** Names that become equal are numbered, as in `*** (2)`, so that no field is lost. */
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
