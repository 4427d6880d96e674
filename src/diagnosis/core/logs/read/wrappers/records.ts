/**
 * Finds the message, time and writer in a record of any shape: JSON, logfmt or a table row. It
 * tries well-known keys first, and otherwise picks the values that look most like a message and a
 * time.
 */
import { type JsonObject, isObject, parseJson } from "#viewer/core/base/index.ts";
import type { LogTime } from "../log-time.ts";
import { LineBlock, MARK } from "../search/line-block.ts";
import { timestampAt } from "./timestamps.ts";

export interface LogRecord {
  readonly message: string;
  /** All values by the last part of their keys. In a conflict, those next to the message win. */
  readonly fields: JsonObject;
  readonly time: LogTime | undefined;
  /** The short strings that may name the writer, keyed by their full paths. */
  readonly labels: readonly Label[];
}

/**
 * A key and value that may name a line's writer. `isOwn` means that the program logged it, rather
 * than a wrapper, so it may well be about another member.
 */
export type Label = readonly [key: string, value: string, isOwn?: boolean];

interface Leaf {
  /** The key with its enclosing keys, such as `kubernetes.pod_name`. */
  readonly path: string;
  readonly key: string;
  readonly value: unknown;
  readonly parent: JsonObject;
  /** The entry whose value contains this one. */
  readonly above: Leaf | undefined;
}

export const MESSAGE_KEYS =
  "msg @message message log MESSAGE Message _raw textPayload line Line".split(" ");
const TIMESTAMP_FIELDS = [
  "__REALTIME_TIMESTAMP",
  "ts",
  "@timestamp",
  "time",
  "timestamp",
  "Timestamp",
];
const TIME_KEY = /time|date|^_?ts?(?:[A-Z_]|$)/i;
/** Keys of times other than the time of logging, such as when a log store received the line. */
const OTHER_TIME = /ingest|receiv|index|observ|creat|start|end|boot|expir|last|first/i;
const LABELS_KEY = /label|tags|^_stream$/i;
const DEPTH_LIMIT = 32;
const LEAVES_LIMIT = 500;
const LABEL_LETTERS = 300;

const KEY = String.raw`[\w@][\w@./-]{0,100}`;
const PAIR = new RegExp(String.raw`(${KEY})=(?:"((?:[^"\\]|\\.)*)"?|([^\s"]*))(?:,? +|,|$)`, "gy");
const FIRST_KEY = new RegExp(`^${KEY}=`);
/** Fluent Bit's own output: `[0] TAG: [[TIME, {}], {"log"=>"…"}]`. */
const FLUENT_BIT =
  /^\[\d+\] (\S+?):? \[\[?(\d{10}\.\d+), (?:\{[^}]*\}\], )?\{("[\w.@-]+"=>.*)\}\]$/;
const CELL = /(?:"((?:[^"]|"")*)"|([^",;]*))(?:[,;]|$)/gy;

/** Parses a text as one record. Returns undefined if it isn't a record with a message. */
export function recordIn(text: string, year: number): LogRecord | undefined {
  const json = objectOf(text);
  return json && (usualRecordOf(json, year) ?? recordOf(json, year));
}

/**
 * A fast path of `recordOf` for the commonest case: a flat record with `msg` and a known time key.
 */
function usualRecordOf(json: JsonObject, year: number): LogRecord | undefined {
  const message = json["msg"];
  if (typeof message !== "string" || message === "") return undefined;

  const labels: Label[] = [];
  let count = 0;
  for (const key in json) {
    const value = json[key];
    count += 1;
    if (typeof value === "object" || count > LEAVES_LIMIT || !isPlainKey(key)) return undefined;
    if (key !== "msg" && isLabel(value)) labels.push([key, value, true]);
  }

  const time = knownTimeIn(json, year);
  return time && { message, fields: json, time, labels };
}

const plainKeys = new Set<string>();

/** Whether a key has no dots, and isn't one such as `labels`, whose value needs further parsing. */
function isPlainKey(key: string): boolean {
  if (plainKeys.has(key)) return true;
  if (key.includes(".") || LABELS_KEY.test(key)) return false;
  if (plainKeys.size < LEAVES_LIMIT && key.length < LABEL_LETTERS) plainKeys.add(key);
  return true;
}

function isLabel(value: unknown): value is string {
  return typeof value === "string" && value !== "" && value.length < LABEL_LETTERS;
}

function objectOf(text: string): JsonObject | undefined {
  if (text.startsWith("{")) {
    // Parse only up to the last brace, because more columns of a table may follow.
    const json = parseJson(text.slice(0, text.lastIndexOf("}") + 1));
    return isObject(json) ? json : undefined;
  }

  const fluent = text.endsWith("}]") ? FLUENT_BIT.exec(text) : null;
  if (fluent !== null) {
    return { tag: fluent[1], date: fluent[2], ...fluentFieldsIn(fluent[3] ?? "") };
  }

  const pairs = pairsIn(text);
  if (pairs.length > 1) return Object.fromEntries(pairs);

  const quote = text.indexOf('"');
  if (quote < 0 || quote > 201 || !",;".includes(text[quote - 1] ?? "")) return undefined;

  const string = text.startsWith('"') ? parseJson(text.replace(/,$/, "")) : undefined;
  if (typeof string === "string") return { log: string };

  const cells = [...text.matchAll(CELL)];
  if (cells.reduce((length, [whole]) => length + whole.length, 0) < text.length) return undefined;

  return Object.fromEntries(
    cells.map(([, quoted, bare], at) => [
      `column ${at + 1}`,
      bare ?? quoted?.replaceAll('""', '"'),
    ]),
  );
}

/** Parses Fluent Bit's `"key"=>"value"` pairs, in which quotes inside values aren't escaped. */
function fluentFieldsIn(text: string): JsonObject {
  const [, ...parts] = text.split(/(?:^|, |(?<==>)\{)"([\w./@-]{1,100})"=>/);
  return Object.fromEntries(
    parts.flatMap((key, at) =>
      at % 2 === 0 ? [[key, /^"(.*)"\}{0,8}$/.exec(parts[at + 1] ?? "")?.[1]]] : [],
    ),
  );
}

/** Parses logfmt. Returns no pairs unless the whole text consists of `key=value` pairs. */
export function pairsIn(text: string): readonly (readonly [string, string])[] {
  if (!text.includes("=") || !FIRST_KEY.test(text)) return [];
  const pairs = [...text.matchAll(PAIR)];
  if (pairs.reduce((length, [whole]) => length + whole.length, 0) < text.length) return [];
  return pairs.map(([, key = "", quoted, bare = ""]) => {
    const value = quoted?.includes("\\") ? parseJson(`"${quoted}"`) : quoted;
    return [key, typeof value === "string" ? value : (quoted ?? bare)];
  });
}

export function recordOf(json: JsonObject, year: number): LogRecord | undefined {
  const leaves = leavesOf(json);
  const message = messageAmong(leaves);
  if (message === undefined) return undefined;

  const others = leaves.filter((leaf) => leaf !== message);
  const labels: Label[] = [];
  const own = isOwnRecord(message.parent) && message.path.slice(0, -message.key.length);
  for (const { path, value } of others) {
    if (isLabel(value)) labels.push([path, value, own !== false && path.startsWith(own)]);
  }

  labels.push(...keysAbove(message));
  const isFlat = leaves.every(({ parent, path, key }) => parent === json && path === key);
  const all = isFlat ? [] : others.map(({ key, value }) => [key.replace(/^@/, ""), value] as const);

  return {
    message: String(message.value),
    fields: isFlat ? json : { ...Object.fromEntries(all), ...message.parent },
    time: knownTimeIn(message.parent, year) ?? timeAmong(others, year),
    labels,
  };
}

/**
 * Turns the keys that lead to a message into labels, since a script may key logs by their writer.
 */
function keysAbove(message: Leaf): readonly Label[] {
  const names: string[] = [];
  for (let leaf: Leaf | undefined = message; leaf !== undefined; leaf = leaf.above) {
    names.unshift(leaf.path.slice((leaf.above?.path.length ?? -1) + 1));
  }
  return names
    .filter((name) => !MESSAGE_KEYS.includes(name) && !/^(?:record|\d+)$/.test(name))
    .map((name, at) => [`key ${at + 1}`, name]);
}

export function leavesOf(json: JsonObject): readonly Leaf[] {
  const leaves: Leaf[] = [];
  collect(json, undefined, 0, leaves);
  return leaves;
}

function collect(parent: JsonObject, above: Leaf | undefined, depth: number, leaves: Leaf[]): void {
  for (const name in parent) {
    if (leaves.length >= LEAVES_LIMIT) return;
    const key = name.includes(".") ? name.slice(name.lastIndexOf(".") + 1) : name;
    const value = name === "MESSAGE" ? fromBytes(parent[name]) : unlisted(parent[name]);
    const leaf = { path: above ? `${above.path}.${name}` : name, key, value, parent, above };
    leaves.push(leaf);
    const inner = depth < DEPTH_LIMIT ? innerOf(value, key) : undefined;
    if (inner !== undefined) collect(inner, leaf, depth + 1, leaves);
  }
}

/**
 * A value's nested fields. Log stores keep labels as objects, as name-value lists, or as strings.
 */
function innerOf(value: unknown, key: string): JsonObject | undefined {
  if (typeof value === "string") {
    if (!LABELS_KEY.test(key)) return undefined;
    const pairs = [...value.matchAll(/([\w.]{1,100})"?[=:] ?"?([^\s",}]+)/g)];
    return Object.fromEntries(pairs.map(([, name = "", text]) => [name, text]));
  }

  if (!Array.isArray(value)) return isObject(value) ? value : undefined;
  return Object.fromEntries(
    value.slice(0, LEAVES_LIMIT).map((each: unknown, at): readonly [string, unknown] => {
      const tag = key === "tags" && typeof each === "string" ? /^(\w+):(.*)/.exec(each) : null;
      return tag === null ? (namedValue(each) ?? [`${at}`, each]) : [tag[1] ?? "", tag[2]];
    }),
  );
}

/** Parses a name-value pair, such as CloudWatch's `{"field": …, "value": …}` or OpenTelemetry's. */
export function namedValue(json: unknown): readonly [string, unknown] | undefined {
  if (!isObject(json) || !("value" in json)) return undefined;
  const { field, key = field, name = key, value } = json;
  if (typeof name !== "string") return undefined;
  return [name, isObject(value) ? (value["stringValue"] ?? value) : value];
}

/** Unwraps a list with a single string, which is how Elasticsearch returns each of its `fields`. */
function unlisted(value: unknown): unknown {
  const isOneText = Array.isArray(value) && value.length === 1 && typeof value[0] === "string";
  return isOneText ? value[0] : value;
}

/** Decodes the byte array that journald writes for a message that isn't plain text. */
function fromBytes(value: unknown): unknown {
  return Array.isArray(value) ? new TextDecoder().decode(Uint8Array.from(value, Number)) : value;
}

function messageAmong(leaves: readonly Leaf[]): Leaf | undefined {
  const texts = leaves.filter(({ value }) => typeof value === "string" && value !== "");
  // Prefer Graylog's `full_message`, because its `message` may be truncated.
  const full = texts.find(({ key }) => key === "full_message");
  if (full && String(full.value).startsWith(String(full.parent["message"]))) return full;

  for (const known of MESSAGE_KEYS) {
    const leaf = texts.find(({ key, path }) => key === known && !/error\./.test(path));
    if (leaf !== undefined && isMessage(known, leaf.value)) return leaf;
  }

  return bestOf(
    texts.filter(({ value }) => isProse(value)),
    ({ value, key }) => {
      const text = String(value);
      const hasWords = hasSystemWords(text);
      return (/err|stack/i.test(key) ? 0 : 2) + Number(hasWords) + text.length / (text.length + 1);
    },
  );
}

/**
 * Whether the key marks a message. `line` counts only with prose, as it may be a source location.
 */
export function isMessage(key: string, value: unknown): boolean {
  return MESSAGE_KEYS.includes(key) && (key.toLowerCase() !== "line" || isProse(value));
}

export function hasSystemWords(text: string): boolean {
  return (new LineBlock(`${text.replaceAll("\n", " ")}\n`).found.marks & MARK.raft) !== 0;
}

/**
 * Whether the program wrote this record itself, rather than a wrapper. Its message has no prefix.
 */
export function isOwnRecord(fields: JsonObject): boolean {
  return "msg" in fields || "@message" in fields || ("caller" in fields && "level" in fields);
}

/** Whether a value reads like a message, rather than like a name or a timestamp. */
export function isProse(value: unknown): boolean {
  return typeof value === "string" && /[a-z]{2}[:,]? +[a-z=]|^\{"|\],? /i.test(value);
}

function timeIn(value: unknown, year: number): LogTime | undefined {
  // zap omits trailing zeros from its seconds, so pad them to get the true precision.
  const text = typeof value === "number" && value < 1e11 ? value.toFixed(6) : value;
  if (typeof text !== "string" && typeof text !== "number") return undefined;
  return timestampAt(String(text), year)?.time;
}

function knownTimeIn(json: JsonObject, year: number): LogTime | undefined {
  for (const key of TIMESTAMP_FIELDS) {
    const time = timeIn(json[key], year);
    if (time !== undefined) return time;
  }
  return undefined;
}

function timeAmong(leaves: readonly Leaf[], year: number): LogTime | undefined {
  const times = leaves.flatMap(({ key, path, value }) => {
    const time = timeIn(value, year);
    if (time === undefined) return [];
    const byKey = OTHER_TIME.test(path) ? 0 : TIME_KEY.test(key) ? 4 : 2;
    // A bare number could be anything, so trust it only under a key that suggests a time.
    const isSure = byKey === 4 || /\d:\d/.test(String(value));
    const fit = Number(isSure) + Number(time.hasZone) / 2 + Number(time.precisionMs < 1_000) / 4;
    return { time, rank: byKey + fit };
  });

  return bestOf(times, ({ rank }) => rank)?.time;
}

/** The item with the highest rank. In a tie, the first one wins. */
export function bestOf<T>(all: readonly T[], rankOf: (each: T) => number): T | undefined {
  const ranks = all.map(rankOf);
  return all[ranks.indexOf(Math.max(...ranks))];
}
