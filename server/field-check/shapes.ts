/** Reads the published JSON Schema, so that `doctor` and `check` know the same fields as it does. */
import schema from "../../clients/export-api/schema.json" with { type: "json" };
import { isObject, requireValue } from "#viewer/core/base/index.ts";

/** The keywords of JSON Schema that are read here. */
export interface ObjectShape {
  readonly $ref?: string;
  readonly description?: string;
  readonly type?: string;
  readonly anyOf?: readonly ObjectShape[];
  readonly enum?: readonly string[];
  readonly minimum?: number;
  readonly pattern?: string;
  readonly items?: ObjectShape;
  readonly properties?: Readonly<Record<string, ObjectShape>>;
  readonly required?: readonly string[];
  readonly dependentRequired?: Readonly<Record<string, readonly string[]>>;
  readonly additionalProperties?: boolean;
}

export const SHAPES: Readonly<Record<keyof typeof schema.$defs, ObjectShape>> = schema.$defs;

const BY_REFERENCE: ReadonlyMap<string, ObjectShape> = new Map(
  Object.entries(SHAPES).map(([name, shape]) => [`#/$defs/${name}`, shape]),
);

export function resolved(shape: ObjectShape): ObjectShape {
  if (shape.$ref === undefined) return shape;
  return requireValue(BY_REFERENCE.get(shape.$ref), "the schema defines what it refers to");
}

export function fieldOf({ properties = {} }: ObjectShape, name: string): ObjectShape | undefined {
  return Object.hasOwn(properties, name) ? properties[name] : undefined;
}

/** Describes the expected value if `value` doesn't fit the shape. Nested values are not checked. */
export function expectationFor(value: unknown, shape: ObjectShape): string | undefined {
  const { type, anyOf } = shape;
  if (anyOf !== undefined) {
    // The first alternative is the usual one, so the advice names it.
    const expectations = anyOf.map((each) => expectationFor(value, each));
    return expectations.includes(undefined) ? undefined : expectations[0];
  }

  if (type === "object") return isObject(value) ? undefined : "an object";
  if (type === "array") return Array.isArray(value) ? undefined : "an array";
  if (type === "boolean") return typeof value === "boolean" ? undefined : "true or false";
  if (type === "integer") return Number.isInteger(value) ? undefined : "a whole number";
  if (type === "number") return Number.isFinite(value) ? undefined : "a number";
  if (typeof value !== "string") return "text";
  if (shape.enum?.includes(value) === false) return `one of ${shape.enum.join(", ")}`;

  const isMalformed = shape.pattern !== undefined && !new RegExp(shape.pattern).test(value);
  return isMalformed ? "written as in docs/reference/export-extensions.md" : undefined;
}
