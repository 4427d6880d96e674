/**
 * Turns each record of a JSON document into a line of its own. The line keeps the enclosing keys
 * and the nearby labels, since either may name the record's writer.
 */
import { parseJson } from "#viewer/core/base/index.ts";
import { isMessage, isProse, leavesOf } from "../../wrappers/records.ts";
import { rankOfKey } from "../../wrappers/writer-labels.ts";
import {
  type JsonContainer,
  type JsonPart,
  RANK,
  hasItems,
  isTime,
  jsonOf,
  logsIn,
} from "./json-parts.ts";

/** The maximum number of characters of enclosing keys and labels that are copied into a record. */
const AROUND_LETTERS = 1_000;
const SHARED_LETTERS = 8_000;
const LABELS = { parts: 100, letters: 500 } as const;
/** If an object has logs under more keys than this, the keys are ids rather than host names. */
const HOSTS_LIMIT = 30;
const HAS_TIME = /\d:\d\d:\d|\d{10}/;
const NAME = /^(?:[a-z_@]|\d+\.\d+\.\d+\.)/i;

export type RecordTaker = (record: string, line: number) => void;

/** The labels of one list or object that encloses a record. */
export interface JsonLevel {
  readonly isList: boolean;
  readonly hasIds: boolean;
  /** The labels that aren't times, as JSON fields that each begin with a comma. */
  readonly names: string;
  readonly times: string;
}

/** The containers around a record, innermost first, each with the key that leads to the record. */
export type JsonPath = readonly (readonly [JsonLevel, key: string])[];

/** Collects a container's labels. `open` is its child that is still being read, if any. */
export function levelOf(container: JsonContainer, open?: Pick<JsonPart, "kind">): JsonLevel {
  const isList = container.kind === "list";
  const logs = logsIn(container);

  // Labels may contain prose too, so a nested object counts as a log only with a clear message.
  const taken = new Set(
    logs.filter(
      ({ kind, message }) =>
        isList || kind !== "object" || message.isNamed || message.rank === RANK.raft,
    ),
  );

  const itemKind = hasItems(container) ? (logs[0] ?? open)?.kind : undefined;
  const others = container.parts
    .filter((part) => !taken.has(part) && (part.kind === "plain" || part.kind !== itemKind))
    .slice(0, LABELS.parts);

  // When labels are numbered by position, all log lines of a list together take one position.
  const first = container.parts.findIndex((part) => taken.has(part));
  const entries = others.map((part, at): readonly [string, unknown] => [
    isList ? `${first >= 0 && at >= first ? at + 1 : at}` : part.key,
    parseJson(jsonOf(part)),
  ]);

  const leaves = leavesOf(Object.fromEntries(entries));
  let names = "";
  let times = "";
  for (const { path, key, value } of leaves.toSorted(
    (a, b) => rankOfKey(b.path) - rankOfKey(a.path),
  )) {
    if (typeof value !== "string" && typeof value !== "number") continue;
    const text = `${value}`;
    const field = `,${JSON.stringify(path)}:${JSON.stringify(value)}`;
    if (names.length + times.length + field.length > LABELS.letters) continue;
    if (isTime(text)) {
      times += field;
    } else if (/[^\d.]|\..*\./.test(text) && !isProse(text) && !isMessage(key, text)) {
      names += field;
    }
  }

  return { isList, hasIds: logs.length > HOSTS_LIMIT, names, times };
}

export function writeRecords(
  container: JsonContainer,
  above: JsonPath,
  level: JsonLevel,
  take: RecordTaker,
): void {
  const logs = logsIn(container);
  // Use the container's time only if the lines have none. Otherwise it is just the collection time.
  const isUndated = !logs.some(({ json, isSeveral }) => isSeveral || HAS_TIME.test(json));
  const isList = hasItems(container);
  for (const part of isList ? byLines(logs) : logs) {
    const isLine = isList && part.kind === "plain";
    writePart(part, [[level, part.key], ...above], take, isUndated && !isLine);
  }
}

/**
 * Merges the strings that share a line of the file, so that later records keep their line numbers.
 */
function byLines(items: readonly JsonPart[]): readonly JsonPart[] {
  const all: JsonPart[] = [];
  for (const item of items) {
    const last = all.at(-1);
    const areTexts = last?.kind === "plain" && item.kind === "plain";
    if (areTexts && last.message.line === item.message.line && last.json.length < SHARED_LETTERS) {
      all[all.length - 1] = { ...last, json: `${last.json.slice(0, -1)}\\n${item.json.slice(1)}` };
    } else {
      all.push(item);
    }
  }

  return all;
}

export function writePart(
  part: JsonPart,
  path: JsonPath,
  take: RecordTaker,
  needsTime = false,
): void {
  const { key, kind, parts, message } = part;
  if (parts !== undefined) {
    return writeRecords({ key, kind, parts }, path, levelOf({ key, kind, parts }), take);
  }

  if (message.rank === RANK.none) return;
  let record = kind === "plain" ? `{"log":${part.json}}` : part.json;
  let isList = kind === "list";
  const most = record.length + AROUND_LETTERS;
  for (const [level, own] of path) {
    const labels = level.names + (needsTime ? level.times : "");
    if (level.isList && labels === "") continue;
    if (record.length + own.length + labels.length > most) break;

    const name = JSON.stringify(own);
    // Nest under a fixed key if the real one may vary, because labels are compared by their full
    // paths.
    if (level.isList || isMessage(own, "a message")) {
      record = `{"record":${record}${labels}}`;
    } else if (level.hasIds || !NAME.test(own)) {
      record = `{"record":${record},"key":${name}${labels}}`;
    } else {
      record = `{${name}:${record}${labels}}`;
    }

    isList = level.isList;
  }

  take(isList ? `{"record":${record}}` : record, message.line);
}
