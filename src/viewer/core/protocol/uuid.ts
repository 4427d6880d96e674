/** Reads uuids. Many Raft libraries number their members, so a number is read as its digits. */
import * as v from "valibot";
import { isObject, parseJson } from "../base/index.ts";
import { finite } from "./read-field.ts";

export function readUuid(value: unknown): string | undefined {
  return typeof value === "string" ? value : finite(value)?.toString();
}

export const UUID = v.pipe(v.unknown(), v.transform(readUuid), v.string());

/** Whether a message, or any in a batch, names a node by a number. */
export function hasNumericUuid(json: unknown): boolean {
  return Array.isArray(json) ? json.some(isNumberedMessage) : isNumberedMessage(json);
}

function isNumberedMessage(json: unknown): boolean {
  if (!isObject(json) || !isObject(json["data"])) return false;
  const { data } = json;
  if (json["type"] === "event") return isNumberedEvent(data) || isNumberedEvent(data["event"]);
  const { node, nodes } = data;
  return isNumberedNode(node) || (Array.isArray(nodes) && nodes.some(isNumberedNode));
}

function isNumberedEvent(json: unknown): boolean {
  return (
    isObject(json) && (typeof json["source"] === "number" || typeof json["target"] === "number")
  );
}

function isNumberedNode(json: unknown): boolean {
  return isObject(json) && typeof json["uuid"] === "number";
}

const UUID_FIELDS =
  "uuid|source|target|votedFor|node|before|member|seenBy|from|to|" +
  "members|candidates|voters|sides|hears|misses|own|heard";
/** Matches a field that holds uuids, with its number or its lists of numbers. */
const NUMERIC_FIELD = new RegExp(String.raw`"(?:${UUID_FIELDS})"\s*:[-+.eE\d\s,[\]]+`, "g");
const LONG_INTEGER = /(?<=[:,[\s])-?\d{16,1024}(?![\d.eE])/g;

/**
 * Returns `json`, the parsed `text`, with its long numeric uuids as strings. `JSON.parse` rounds
 * 64-bit ids such as etcd's, which could turn two members into one.
 */
export function withExactUuids(json: unknown, text: string): unknown {
  if (!/\d{16}/.test(text)) return json;
  const quoted = text.replace(NUMERIC_FIELD, (field) => field.replace(LONG_INTEGER, '"$&"'));
  return quoted === text ? json : (parseJson(quoted.trim()) ?? json);
}
