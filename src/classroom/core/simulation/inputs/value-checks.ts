/** Checks for untrusted values. Each returns what is wrong, or undefined. */

import { isObject } from "#viewer/core/base/index.ts";

/** Returns undefined for a valid value, otherwise text like "must be …". */
interface ValueCheck<Valid = unknown> {
  (value: unknown): string | undefined;
  /** Never set at runtime. This field only carries the type of a valid value. */
  readonly valid?: Valid;
}

type FieldChecks = Readonly<Record<string, ValueCheck>>;

/** The type of an object that passes these checks. */
export type Checked<Fields extends FieldChecks> = {
  readonly [Name in keyof Fields]: NonNullable<Fields[Name]["valid"]>;
};

export function integer(min: number, max: number): ValueCheck<number> {
  return (value) =>
    typeof value === "number" && Number.isSafeInteger(value) && value >= min && value <= max
      ? undefined
      : `must be a whole number from ${min} to ${max}`;
}

export const flag: ValueCheck<boolean> = (value) =>
  typeof value === "boolean" ? undefined : "must be true or false";

export function text(max: number, forbidden?: RegExp): ValueCheck<string> {
  return (value) => {
    if (typeof value !== "string" || value.length > max) {
      return `must be a text of at most ${max} characters`;
    }
    return forbidden?.test(value) === true ? "has a character that cannot be there" : undefined;
  };
}

export function oneOf<const T extends string>(choices: readonly T[]): ValueCheck<T> {
  return (value) =>
    choices.some((choice) => choice === value)
      ? undefined
      : `must be one of ${choices.slice(0, 12).join(", ")}${choices.length > 12 ? ", …" : ""}`;
}

export function list<T>(kind: ValueCheck<T>, max: number): ValueCheck<readonly T[]> {
  return (value) => {
    if (!Array.isArray(value) || value.length > max) return `must be a list of at most ${max}`;
    return value.map((item) => kind(item)).find((problem) => problem !== undefined);
  };
}

export function optional<T>(kind: ValueCheck<T>): ValueCheck<T> {
  return (value) => (value === undefined ? undefined : kind(value));
}

export function object<Fields extends FieldChecks>(fields: Fields): ValueCheck<Checked<Fields>> {
  return (value) => problemIn(value, fields);
}

/** Describes the first invalid field, as in "voters must be …". Unknown fields are ignored. */
export function problemIn(value: unknown, fields: FieldChecks): string | undefined {
  if (!isObject(value)) return "must be an object";
  for (const [name, kind] of Object.entries(fields)) {
    const problem = kind(Object.hasOwn(value, name) ? value[name] : undefined);
    if (problem !== undefined) return `${name} ${problem}`;
  }
  return undefined;
}
