/**
 * Valibot schemas for JSON from exporters and other servers, which may be hostile. Lists are bounded
 * before their items are read, and validation stops at the first problem. `index.ts` leaves them
 * out, because names such as `TEXT` would say too little there.
 */
import * as v from "valibot";
import { type JsonObject, isObject } from "./json.ts";

/** The same object without its undefined fields. */
export function definedFields<Fields extends object>(fields: Fields): DefinedFields<Fields> {
  const defined: Partial<Fields> = {};
  for (const name in fields) if (fields[name] !== undefined) defined[name] = fields[name];
  return defined as DefinedFields<Fields>;
}

type DefinedFields<Fields> = { [Name in keyof Fields]?: Exclude<Fields[Name], undefined> };

/** Undefined if the value does not match the schema. */
export function validate<Output>(
  schema: v.GenericSchema<unknown, Output>,
  json: unknown,
): Output | undefined {
  const result = v.safeParse(schema, json, { abortEarly: true });
  return result.success ? result.output : undefined;
}

/** A non-negative safe integer. That is enough for terms and indexes, which are far below 2^53. */
export const WHOLE_NUMBER = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
/** Any number but infinity, which is what `JSON.parse` makes of 1e999. */
export const FINITE = v.pipe(v.number(), v.finite());
/** A string field. It becomes empty if it is missing or not a string. */
export const TEXT = v.fallback(v.string(), "");
/** A boolean field. Anything but `true` becomes false. */
export const FLAG = v.fallback(v.boolean(), false);
/** A field that is `true` or absent. */
export const IF_TRUE = ifValid(v.literal(true));

export const ANY_OBJECT = v.custom<JsonObject>(isObject);
/** Any array. Unlike `v.array`, this does not walk the items. */
export const ANY_LIST = v.custom<unknown[]>(Array.isArray);

/** Like `v.object`, but rejects arrays. */
export function objectWith<const Entries extends v.ObjectEntries>(entries: Entries) {
  return v.pipe(ANY_OBJECT as v.GenericSchema, v.object(entries));
}

/** Like `objectWith`, but leaves out the fields that `ifValid` has made undefined. */
export function sparseObject<const Entries extends v.ObjectEntries>(entries: Entries) {
  const withoutUndefined = <Fields extends object>(fields: Fields): Sparse<Fields> =>
    definedFields(fields) as Sparse<Fields>;
  return v.pipe(objectWith(entries), v.transform(withoutUndefined));
}

type Sparse<Fields> = { readonly [Name in keyof Fields]: Exclude<Fields[Name], undefined> };

/** A field that counts as absent if it is invalid. */
export function ifValid<Output>(schema: v.GenericSchema<unknown, Output>) {
  return v.fallback(v.optional(schema), undefined);
}

/** A list that is rejected if it is too long or has an invalid item. */
export function strictList<Item>(item: v.GenericSchema<unknown, Item>, limit: number) {
  return v.pipe(ANY_LIST, v.maxLength(limit), v.array(item));
}

/** A list that keeps the valid ones among its first `limit` items. Anything else becomes empty. */
export function validItems<Item>(item: v.GenericSchema<unknown, Item>, limit: number) {
  const pick = (items: unknown[]): readonly Item[] =>
    items
      .slice(0, limit)
      .map((each) => validate(item, each))
      .filter((each) => each !== undefined);
  return v.fallback(v.pipe(ANY_LIST, v.transform(pick)), []);
}

/** Like `validItems`, for the entries of an object. */
export function validEntries<Value>(
  key: v.GenericSchema<unknown, string>,
  value: v.GenericSchema<unknown, Value>,
  limit: number,
) {
  const entries = v.transform((object: JsonObject): unknown => Object.entries(object));
  return v.fallback(v.pipe(ANY_OBJECT, entries, validItems(v.tuple([key, value]), limit)), []);
}
