/** Converts JSON with a list for each column, as from Grafana, ClickHouse or pandas, into rows. */
import { isObject, parseJson } from "#viewer/core/base/index.ts";
import { type JsonContainer, type JsonPart, RANK, jsonOf, plainPart } from "./json-parts.ts";

const COLUMNS_LIMIT = 100;
const NAME_LETTERS = 100;

/**
 * Returns the rows of `table`, or undefined if it isn't a table of columns. `around` are the
 * enclosing containers, which may name the columns.
 */
export function rowsIn(
  table: JsonContainer,
  around: readonly JsonContainer[],
): JsonContainer | undefined {
  const { key, kind } = table;
  if (table.parts.length < 2 || table.parts.length > COLUMNS_LIMIT) return undefined;

  const areFields = kind === "list" && key === "fields";
  const columns = areFields ? table.parts.map(valuesOf) : table.parts;
  if ((kind === "list" && !/^(?:values|columns|fields)$/.test(key)) || !columns.every(isColumn)) {
    return undefined;
  }

  const lines = columns
    .filter(({ parts }) => parts?.every((cell) => cell.kind === "plain"))
    .toSorted((a, b) => b.message.rank - a.message.rank)[0]?.parts;
  const worded = columns.filter(({ message }) => message.rank > RANK.prose);

  // If most of the lists hold messages, they aren't columns, but rows or several hosts' logs.
  const isOfHosts =
    2 * worded.length > columns.length || columns.every(({ message }) => message.rank > RANK.none);
  if (lines === undefined || isOfHosts) return undefined;

  const cells = columns.map((column): readonly unknown[] =>
    Object.values(parseJson(jsonOf(column)) as object),
  );

  // All columns must be equally long, except the last one, which may be cut off.
  const whole = kind === "list" && cells.length > 2 ? cells.slice(0, -1) : cells;
  if (whole.some(({ length }) => length !== lines.length)) return undefined;

  const given =
    kind === "list" && !areFields ? namesIn(around) : columns.map((column) => column.key);

  const names = columns.map((_, at) => {
    const name = given.length === columns.length && given[at];
    return typeof name === "string" ? name.slice(0, NAME_LETTERS) : `column ${at + 1}`;
  });

  const parts = lines.map((cell, row): JsonPart => {
    const entries = names.map((name, at): readonly [string, unknown] => [name, cells[at]?.[row]]);
    const json = JSON.stringify(Object.fromEntries(entries));
    return { key: "", kind: "object", json, message: cell.message, isSeveral: false };
  });

  return { key, kind: "list", parts };
}

/** Unwraps a column of a Grafana panel, which has the form `{"name": …, "values": […]}`. */
function valuesOf(field: JsonPart): JsonPart {
  const json = parseJson(jsonOf(field));
  if (!isObject(json) || !Array.isArray(json["values"])) return field;
  const values = field.parts?.find(({ key }) => key === "values");
  const { message } = plainPart("", "", 0);
  const others = { json: JSON.stringify(json["values"]), message, isSeveral: false };
  return { ...(values ?? others), kind: "list", key: String(json["name"]) };
}

function isColumn({ kind, json, parts }: JsonPart): boolean {
  return kind === "list" || /^\{"\d+":/.test(json) || /^\d+$/.test(parts?.[0]?.key ?? "");
}

/** Finds the column names, which Splunk lists as `fields` and Grafana as `schema.fields`. */
function namesIn(around: readonly JsonContainer[]): readonly unknown[] {
  const part = around
    .slice(-2)
    .flatMap(({ parts }) => parts.slice(0, COLUMNS_LIMIT))
    .find(({ key }) => key === "schema" || key === "fields");
  const json = part && parseJson(jsonOf(part));
  const fields: unknown = isObject(json) ? json["fields"] : json;
  if (!Array.isArray(fields)) return [];
  return fields.map((field: unknown) => (isObject(field) ? field["name"] : field));
}
