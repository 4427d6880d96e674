/**
 * Reads fields of parsed JSON and checks their types. Code that runs for each message uses these
 * functions, which allocate nothing. Rarer parts, such as problems, have valibot schemas.
 */

import { type JsonObject } from "../base/index.ts";

/** Reads a property, ignoring inherited ones: even `{}` inherits `constructor` and `__proto__`. */
export function ownField(object: JsonObject, name: string): unknown {
  return Object.hasOwn(object, name) ? object[name] : undefined;
}

export function finite(value: unknown): number | undefined {
  return typeof value === "number" && Number.isFinite(value) ? value : undefined;
}

export function optionalText(value: unknown): string | undefined {
  return typeof value === "string" ? value : undefined;
}

/** Names a value's type in an error message. */
export function typeNameOf(value: unknown): string {
  if (value === null) return "null";
  if (value === undefined) return "missing";
  if (Array.isArray(value)) return "an array";
  if (typeof value === "object") return "an object";
  if (typeof value === "string") return "text";
  return `a ${typeof value}`;
}
