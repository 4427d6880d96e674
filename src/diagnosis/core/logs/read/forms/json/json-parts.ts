/** Decides whether a JSON object or list is a single log record or a *collection* of several. */
import { parseJson } from "#viewer/core/base/index.ts";
import { RAFT_WORDS } from "../../search/raft-words.ts";
import { hasSystemWords, isMessage, isProse, namedValue } from "../../wrappers/records.ts";
import { timestampAt } from "../../wrappers/timestamps.ts";
import { areAlike } from "../../wrappers/writer-labels.ts";

/** How much a text looks like a line about Raft. */
export const RANK = { none: 0, prose: 1, dated: 2, words: 3, raft: 4 } as const;

/** A value in a JSON document. Only a collection of records keeps its children, in `parts`. */
export interface JsonPart {
  /** The value's key in its parent object. Empty for an item of a list. */
  readonly key: string;
  readonly kind: "plain" | "list" | "object";
  readonly json: string;
  readonly message: JsonMessage;
  /** True for a collection of records, and for a string with several log lines. */
  readonly isSeveral: boolean;
  readonly parts?: readonly JsonPart[];
}

/** The text in a part that is most like a message. */
interface JsonMessage {
  readonly text: string;
  readonly line: number;
  readonly rank: number;
  /** True if the string has a usual key for messages, such as `msg` or `log`. */
  readonly isNamed: boolean;
  /** The keys that lead from the part to the string, joined by dots. */
  readonly path: string;
}

export interface JsonContainer {
  readonly key: string;
  readonly kind: JsonPart["kind"];
  readonly parts: readonly JsonPart[];
}

const DATED = /\d[ T_@,:-]{1,3}\d?\d:\d\d:\d|"ts": ?\d{10}/;
const CONTENT_KEY = /message|^msg$|^log$|original|_raw|payload|^std|output/i;
const OUTPUT_KEY = /^std(?:out|err)$/;
const ERROR_KEY = /^(?:err|error\w*|stack_?(?:trace)?|exception)$/i;
/** Keys whose values repeat the user's query, and so aren't log lines. */
const QUERY_KEY = /^(?:highlight|module_args)$/;
const SEARCH_KEY = /^(?:cmd|_cmdline|command|expr|filter|search|key|pattern|template)$|query/i;
/**
 * The start of a field that only resembles a message: a server list, or a client's quoted request.
 */
const FIELD = /^(?:\[*\{Suffrage|[a-z_]+:["<])/;
const OWN_KEY = /^(?:@?level|ts)$/;
/** The placeholders in a copy of a message that was shortened, redacted or made into a template. */
const LEFT_OUT = /\b\w+(?:\.{3}|…)$|<\w{1,20}>|\[[a-zA-Z_]{2,20}\]|\b(?:x+|[A-Z_]+)\b/g;
/** The maximum number of copies of its message that one record is expected to have. */
const COPIES_LIMIT = 8;
/**
 * Two strings in a record are the same log line if this many leading characters are equal. That
 * covers the time, the level and the logger.
 */
const HEAD_LETTERS = 50;
const KNOWN = { most: 500, letters: 2_000 } as const;

export function plainPart(key: string, value: unknown, line: number): JsonPart {
  const text = typeof value === "string" ? value : "";
  const isSearch = SEARCH_KEY.test(key) && (key === "cmd" || !DATED.test(text));
  const rank = isSearch
    ? RANK.none
    : rankOfText(text) || (isMessage(key, text) && hasSystemWords(text) ? RANK.prose : RANK.none);
  const isNamed = rank > RANK.none && isMessage(key, text);

  // Don't split a log store's message field here, so that it stays with its record's time.
  const isSeveral =
    (OUTPUT_KEY.test(key) && value === text) ||
    ((!isNamed || key === "msg") && rank > RANK.prose && hasLines(text));
  const message = under(key, { text, line, rank, isNamed, path: "" });

  return { key, kind: "plain", json: JSON.stringify(value), message, isSeveral };
}

const ranks = new Map<string, number>();

export function rankOfText(text: string): number {
  if (!text.includes(" ") && !text.startsWith("{")) return RANK.none;
  const rank = ranks.get(text) ?? rankOf(text);
  // Cache plain prose, which a log store repeats in every record. Copy the key, because a substring
  // would keep its whole block in memory.
  if (rank === RANK.prose && ranks.size < KNOWN.most && text.length < KNOWN.letters) {
    if (!ranks.has(text)) ranks.set(text.split("").join(""), rank);
  }
  return rank;
}

function rankOf(text: string): number {
  if (isTime(text) || !(isProse(text) || hasSystemWords(text))) return RANK.none;
  if (FIELD.test(text)) return RANK.prose;
  const isDated = DATED.test(text);
  if (RAFT_WORDS.test(text)) return RANK.raft;
  if (hasSystemWords(text)) return isDated ? RANK.raft : RANK.words;
  return isDated ? RANK.dated : RANK.prose;
}

function hasLines(text: string): boolean {
  return text.includes("\n") && DATED.test(text.slice(text.indexOf("\n")));
}

export function isTime(text: string): boolean {
  const length = text.length < 80 ? timestampAt(text, 2000)?.length : undefined;
  return length !== undefined && !/[a-z]{2}/.test(text.slice(length));
}

function under(key: string, message: JsonMessage): JsonMessage {
  if (message.rank >= RANK.raft || !ERROR_KEY.test(key)) return message;
  return { ...message, rank: Math.min(message.rank, RANK.prose), isNamed: false };
}

/** Turns a finished list or object into a part. `line` is the line on which it ends. */
export function closedPart(container: JsonContainer, line: number): JsonPart {
  const { key, kind, parts } = container;
  const isQuery = QUERY_KEY.test(key) || (key === "cmd" && kind === "list");
  const isSeveral = !isQuery && isCollection(container);
  const worth = ({ message: { rank, isNamed } }: JsonPart): number =>
    rank + (isNamed ? (isSeveral ? 0.5 : RANK.raft) : 0);

  const best = parts.reduce(
    (one, other) => (worth(other) > worth(one) ? other : one),
    parts[0] ?? plainPart("", "", line),
  );

  const { text, path } = best.message;
  // journald writes a message with colours as a list of its bytes.
  const rank = best.message.rank || (key === "MESSAGE" ? RANK.prose : RANK.none);

  // Elasticsearch wraps each value of `fields` in a list, so the list's key counts too.
  const isNamed = best.message.isNamed || (kind === "list" && rank > 0 && isMessage(key, text));
  const message = isQuery
    ? { ...best.message, rank: Math.min(rank, RANK.prose), isNamed: false }
    : under(key, { ...best.message, rank, isNamed, path: `${best.key}.${path}` });
  if (isSeveral) return { key, kind, json: "", message, isSeveral, parts };

  return { key, kind, json: joined(kind, parts), message, isSeveral };
}

export function jsonOf({ kind, json, parts }: JsonPart): string {
  return parts === undefined ? json : joined(kind, parts);
}

function joined(kind: JsonPart["kind"], parts: readonly JsonPart[]): string {
  if (kind === "list") return `[${parts.map(jsonOf).join()}]`;
  return `{${parts.map((part) => `${JSON.stringify(part.key)}:${jsonOf(part)}`).join()}}`;
}

function isCollection(container: JsonContainer): boolean {
  if (hasItems(container)) {
    const items = logsIn(container);
    return items.length > 1 || items.some(({ kind, isSeveral }) => isSeveral || kind !== "plain");
  }

  const told = container.parts.filter(tells);
  const named = told.find(({ message, isSeveral }) => message.isNamed && !isSeveral);
  if (named === undefined) {
    return told.some(({ isSeveral }) => isSeveral) || logsIn(container).length > 1;
  }

  // A program's own record may quote anything in its fields, so only a whole log line counts there.
  const isOwn = named.kind === "plain" && container.parts.some(({ key }) => OWN_KEY.test(key));
  return told.some((other) => {
    const { text, rank, isNamed } = other.message;
    if (other === named) return false;
    if (isOwn && (rank < RANK.raft || !(other.isSeveral || DATED.test(text)))) return false;
    if (other.isSeveral) return rank >= RANK.words || isNamed;
    const least = isNamed ? RANK.words : RANK.raft;
    return (
      arePeers(other, named) || (rank >= least && !isCopy(other, named) && !isCopy(named, other))
    );
  });
}

/** The children of a container that are or contain log lines, without copies of one another. */
export function logsIn(container: JsonContainer): readonly JsonPart[] {
  const { parts } = container;
  if (hasItems(container)) return parts.filter(({ message }) => message.rank > RANK.none);
  const told = parts.filter(tells);
  if (told.length > COPIES_LIMIT) return told;
  return told.filter((one, at) =>
    told.every(
      (other, place) => one === other || !isCopy(one, other) || (at < place && isCopy(other, one)),
    ),
  );
}

/**
 * Whether the container is a list of separate items, rather than a table row or name-value pairs.
 */
export function hasItems({ key, kind, parts }: JsonContainer): boolean {
  if (kind !== "list") return false;
  const [line, rest, third] = parts.slice(0, 3).map(({ message }) => message.text);
  // Logstash's grok turns `message` into a pair: the whole line and its tail. That is one item.
  if (key === "message" && rest && !third && line?.endsWith(rest)) return false;
  const { json = "" } = parts[0] ?? {};
  if (json.includes('"value":') && namedValue(parseJson(json)) !== undefined) return false;
  const isStamp = (part: JsonPart): boolean =>
    part.kind === "plain" && part.message.rank === 0 && isTime(part.message.text || part.json);
  return key !== "" || !parts.some(isStamp);
}

function tells({ message, isSeveral }: JsonPart): boolean {
  return isSeveral || message.isNamed || message.rank > RANK.prose;
}

/**
 * Whether two parts look like the logs of two hosts. If so, equal text doesn't make them copies.
 */
function arePeers(one: JsonPart, other: JsonPart): boolean {
  if ([one, other].some(({ key }) => key === "" || CONTENT_KEY.test(key))) return false;
  // Elasticsearch indexes `text` as `text.keyword` too.
  if (one.key.startsWith(`${other.key}.`) || other.key.startsWith(`${one.key}.`)) return false;
  const hasLists = [one, other].some(({ kind, isSeveral }) => kind === "list" || isSeveral);
  const isSameShape = [one, other].some(({ kind }) => kind === "object")
    ? one.message.path === other.message.path
    : hasLists;
  return isSameShape || areAlike([one.key, other.key]);
}

/**
 * Whether `copy` only repeats `original`. Log stores keep the raw line beside the parsed message,
 * and Ansible repeats `stdout` as `stdout_lines`.
 */
function isCopy(copy: JsonPart, original: JsonPart): boolean {
  if (original.key === `${copy.key}_lines`) return textOf(copy).includes(original.message.text);
  if (copy.key === `${original.key}_lines` || arePeers(copy, original)) return false;
  if (copy.parts?.some(({ kind }) => kind !== "plain")) return false;

  const text = textOf(copy);
  if (copy.isSeveral || original.isSeveral) {
    return wordsOf(textOf(original)).includes(wordsOf(text));
  }

  const whole = original.message;
  const head = text.slice(0, HEAD_LETTERS);
  const areFields = [copy, original].every(({ key, message }) =>
    CONTENT_KEY.test(key + message.path),
  );
  if (areFields && DATED.test(head) && whole.text.startsWith(head)) return true;

  const words = new Set(wordsOf(whole.text).split(" "));
  return wordsOf(text.replaceAll(LEFT_OUT, " "))
    .split(" ")
    .every((word) => words.has(word));
}

function textOf({ parts, message }: JsonPart): string {
  return parts?.map((part) => part.message.text).join("\n") ?? message.text;
}

function wordsOf(text: string): string {
  return ` ${text} `.replaceAll(/(?:\\(?:u\w{4}|[nrt])|\[[\d;]{1,8}m|\W)+/g, " ");
}
