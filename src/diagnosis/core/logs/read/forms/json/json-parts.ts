/** Decides whether an object or a list is one record, or holds several: it is a collection then. */
import { parseJson } from "../../../../../../core/base/index.ts";
import { RAFT_WORDS } from "../../search/raft-words.ts";
import { hasSystemWords, isMessage, isProse, namedValue } from "../../wrappers/records.ts";
import { timestampAt } from "../../wrappers/timestamps.ts";
import { areAlike } from "../../wrappers/writer-labels.ts";

/** How much a text looks like a line about Raft. */
export const RANK = { none: 0, prose: 1, dated: 2, words: 3, raft: 4 } as const;

/** A value of a document. Only a collection keeps its parts. */
export interface JsonPart {
  /** Empty in a list. */
  readonly key: string;
  readonly kind: "plain" | "list" | "object";
  readonly json: string;
  readonly message: JsonMessage;
  /** It is a collection, or a text with several lines of a log. */
  readonly isSeveral: boolean;
  readonly parts?: readonly JsonPart[];
}

/** The text in a part that is most like a message. */
interface JsonMessage {
  readonly text: string;
  readonly line: number;
  readonly rank: number;
  /** Its key says that it is one. */
  readonly isNamed: boolean;
  /** The keys from the part down to it. */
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
/** These quote what was searched for. */
const QUERY_KEY = /^(?:highlight|module_args)$/;
const SEARCH_KEY = /^(?:cmd|_cmdline|command|expr|filter|search|key|pattern|template)$|query/i;
/** What a list of servers begins with, and a request that quotes what a client has stored. */
const FIELD = /^(?:\[*\{Suffrage|[a-z_]+:["<])/;
const OWN_KEY = /^(?:@?level|ts)$/;
/** What stands in a copy that was shortened, redacted or made a template. */
const LEFT_OUT = /\b\w+(?:\.{3}|…)$|<\w{1,20}>|\[[a-zA-Z_]{2,20}\]|\b(?:x+|[A-Z_]+)\b/g;
/** A record has no more copies of its message. */
const COPIES_LIMIT = 8;
/** Two texts of a record that begin with the same time, level and logger are one line. */
const HEAD_LETTERS = 50;
const KNOWN = { most: 500, letters: 2_000 } as const;

export function plainPart(key: string, value: unknown, line: number): JsonPart {
  const text = typeof value === "string" ? value : "";
  const isSearch = SEARCH_KEY.test(key) && (key === "cmd" || !DATED.test(text));
  const rank = isSearch
    ? RANK.none
    : rankOfText(text) || (isMessage(key, text) && hasSystemWords(text) ? RANK.prose : RANK.none);
  const isNamed = rank > RANK.none && isMessage(key, text);
  // A store's record keeps its time, however many lines its message has.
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
  // A store repeats its own sentences in every record. A copy lets go of the block that it is from.
  if (rank === RANK.prose && ranks.size < KNOWN.most && text.length < KNOWN.letters)
    if (!ranks.has(text)) ranks.set(text.split("").join(""), rank);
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

/** `line`: where it ends. */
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
  // Elasticsearch has each of its `fields` in a list.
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
  if (named === undefined)
    return told.some(({ isSeveral }) => isSeveral) || logsIn(container).length > 1;
  // The fields of a program's own record may quote anything, so only a whole line counts there.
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

/** The parts of a collection that are records or lines, or hold some. */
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

/** It is a list, but neither a row with its time nor a list of names with values. */
export function hasItems({ key, kind, parts }: JsonContainer): boolean {
  if (kind !== "list") return false;
  const [line, rest, third] = parts.slice(0, 3).map(({ message }) => message.text);
  // Logstash's grok adds the rest of a line to its `message`.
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

/** Two hosts may say the same. */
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

/** A store keeps a line beside its parsed message, and Ansible its `stdout` as a list too. */
function isCopy(copy: JsonPart, original: JsonPart): boolean {
  if (original.key === `${copy.key}_lines`) return textOf(copy).includes(original.message.text);
  if (copy.key === `${original.key}_lines` || arePeers(copy, original)) return false;
  if (copy.parts?.some(({ kind }) => kind !== "plain")) return false;
  const text = textOf(copy);
  if (copy.isSeveral || original.isSeveral)
    return wordsOf(textOf(original)).includes(wordsOf(text));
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
