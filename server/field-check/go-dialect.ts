/** Rewrites the messages of pfsd's unfinished exporter in the form that the schema describes. */
import { type JsonObject, isObject } from "../../src/core/base/index.ts";

const SIBLINGS: ReadonlySet<string> = new Set(["nodes", "action", "node", "event"]);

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
  const hasSiblings = "event" in data || (type === "event" && "node" in data);
  if (!hasSiblings) return message;
  const used = Object.entries(data).filter(([key, value]) => !SIBLINGS.has(key) || !isZero(value));
  const { event, ...others } = Object.fromEntries(used);
  // Go omits an empty list of nodes, so add it back.
  if (type === "state") return { ...message, data: { nodes: [], ...others } };
  if (type === "nodechange") return { ...message, data: others };
  if (isObject(event)) return { ...message, data: { ...others, ...event } };
  return event === undefined ? { ...message, data: others } : message;
}
