/** Parses and rewrites JSON, and recognises its objects, whose fields are still to be checked. */

export type JsonObject = Readonly<Record<string, unknown>>;

export function isObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Undefined for text that is not JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** `key`: of the field with the value or its list; in a command line, the option before it. */
export interface JsonRewrite {
  readonly text: (key: string, text: string) => string;
  /** Called before the object's fields are rewritten. */
  readonly object?: (key: string, object: JsonObject) => JsonObject;
}

/** `JSON.parse` accepts any depth, and the stack doesn't. What is deeper becomes null. */
const DEPTH_LIMIT = 200;

/** Whatever doesn't change stays the very same object. */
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
    return isSame ? object : Object.fromEntries(fields);
  };
  return visit("", json, 0) as Json;
}

function optionIn(item: unknown): string | undefined {
  return typeof item === "string" && /^-[\w.-]+$/.test(item) ? item : undefined;
}
