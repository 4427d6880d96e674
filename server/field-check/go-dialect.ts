/**
 * Rewrites messages in the form that the schema describes, if their exporter has one struct for all
 * types of message, as pfsd's unfinished exporter has.
 */
import { type JsonObject, isObject } from "#viewer/core/base/index.ts";

/** The fields of `data`, each with the type of message that it belongs to. */
const OWNERS: ReadonlyMap<string, string> = new Map([
  ["nodes", "state"],
  ["action", "nodechange"],
  ["node", "nodechange"],
  ["source", "event"],
  ["target", "event"],
  ["details", "event"],
]);

function isZero(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return value === "" || value === null;
  return Object.values(value).every((each) => each === "");
}

/**
 * Drops the empty fields that belong to other message types, and moves `data.event` up into `data`.
 */
export function specifiedForm(message: JsonObject): JsonObject {
  const { type, data } = message;
  if (!isObject(data)) return message;

  const isSibling = (key: string): boolean => key === "event" || (OWNERS.get(key) ?? type) !== type;
  const used = Object.entries(data).filter(([key, value]) => !isSibling(key) || !isZero(value));
  if (used.length === Object.keys(data).length && !("event" in data)) return message;

  const { event, ...others } = Object.fromEntries(used);
  // Go omits an empty list of nodes, so add it back.
  if (type === "state") return { ...message, data: { nodes: [], ...others } };
  if (type === "nodechange") return { ...message, data: others };
  if (isObject(event)) return { ...message, data: { ...others, ...event } };

  return event === undefined ? { ...message, data: others } : message;
}
