/** Reduces an event's `payload` to Raft's fields, and a test's line to what the test says. */
import { type JsonObject, isObject } from "#viewer/core/base/index.ts";
import {
  type CommandHasher,
  type EventMessage,
  entryName,
  isHashed,
  isRaftField,
  numberOf,
} from "#viewer/core/protocol/index.ts";
import { isKnownWord } from "./known-words.ts";
import { DROPPED } from "./placeholders.ts";
import type { SharingContext } from "./shared-details.ts";

/** Readers look no deeper than into the entries in a wrapper. */
const DEPTH_LIMIT = 4;
/** Matches the fields that hold an entry's content. Readers ask only whether they are empty. */
const CONTENT = /^(?:value|change|data)$/i;
/** Matches the fields that readers only compare with each other. */
const IDENTITY = /^(?:id|entryId|instance)$/;
const ID_LENGTH = 256;
/** Matches a name for an entry's term, such as `ReceivedInTerm`. */
const TERM = /^\w{0,24}term(?!i)\w{0,24}$/i;
/** The fields of a test's line: see docs/reference/instrumentation.md. */
const TEST_FIELDS: ReadonlySet<string> = new Set(
  "test members start stop network step failed passed node from applied snapshot call received".split(
    " ",
  ),
);

export function sharePayload(
  { source, details, payload = {} }: EventMessage,
  context: SharingContext,
  hasher: CommandHasher,
): JsonObject {
  if (source !== "" || details !== "test") return shareFields(payload, context, 0);

  const said = Object.entries(payload).filter(([key]) => TEST_FIELDS.has(key));
  const others = Object.entries(payload).filter(([key]) => !TEST_FIELDS.has(key));
  const { command } = payload;
  return {
    ...Object.fromEntries(said.map(([key, value]) => [key, withoutObjects(value, 0)])),
    ...shareFields(Object.fromEntries(others), context, 0),
    // A line with a role is a node's report, whatever else it has.
    ...("role" in payload && { role: DROPPED }),
    ...(command !== undefined && { command: shareCommand(command, hasher) }),
  };
}

/** A test says texts, numbers, and lists of names or of groups. */
function withoutObjects(value: unknown, depth: number): unknown {
  const isList = Array.isArray(value) && depth < 2;
  if (isList) return value.map((item) => withoutObjects(item, depth + 1));
  return typeof value === "object" && value !== null ? {} : value;
}

function shareCommand(command: unknown, hasher: CommandHasher): unknown {
  if (typeof command === "number") return command;
  if (!isHashed(command) || "masked" in command) return hasher.hash(command);
  return { hash: command.hash, hashedBy: command.hashedBy };
}

/** Keeps the fields that have known names. One field named `…` stands for all others. */
function shareFields(object: JsonObject, context: SharingContext, depth: number): JsonObject {
  const fields = Object.entries(object).map(([key, value]) =>
    isKnownField(key, value) ? [key, shareValue(key, value, context, depth)] : [DROPPED, DROPPED],
  );
  return Object.fromEntries(fields) as JsonObject;
}

function isKnownField(key: string, value: unknown): boolean {
  if (isRaftField(key, value) || isKnownWord(key) || CONTENT.test(key)) return true;
  return TERM.test(key) && numberOf(value) !== undefined;
}

function shareValue(key: string, value: unknown, context: SharingContext, depth: number): unknown {
  if (typeof value === "string") return shareText(key, value, context);
  if (typeof value === "number" && value !== 0 && CONTENT.test(key)) return DROPPED;
  if (typeof value !== "object" || value === null) return value;
  if (depth >= DEPTH_LIMIT) return DROPPED;
  if (isObject(value)) return shareFields(value, context, depth + 1);

  const items = value as readonly unknown[];
  // Any other list may hold the bytes of a text.
  if (!/entr|logs?$|ents$/i.test(key)) return DROPPED;
  return items.map((item) => (isObject(item) ? shareEntry(item, context, depth + 1) : DROPPED));
}

/** An entry keeps its `kind` and `label`, which an exporter sends in order to show them. */
function shareEntry(entry: JsonObject, context: SharingContext, depth: number): JsonObject {
  const name = entryName(entry);
  const others = Object.entries(entry).filter(([key]) => !Object.hasOwn(name, key));
  return { ...shareFields(Object.fromEntries(others), context, depth), ...name };
}

function shareText(key: string, text: string, { members, placeholders }: SharingContext): string {
  if (text === "") return text;
  if (IDENTITY.test(key)) return placeholders.of(text.slice(0, ID_LENGTH)) + DROPPED;

  const isCounted = isRaftField(key, text) || TERM.test(key);
  const isRead = isCounted && (numberOf(text) !== undefined || /^(?:true|false)$/i.test(text));
  return isRead || members.has(text) ? text : DROPPED;
}
