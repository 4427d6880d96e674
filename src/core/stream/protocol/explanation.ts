/**
 * Parses the explanations that a source attaches to its messages, such as why a leader changed
 * according to the logs.
 */
import { type JsonObject, isObject } from "../../base/index.ts";
import { finite, ownField, optionalText } from "./read-field.ts";
import { uuidOf } from "./uuid.ts";

const TYPES = ["election", "started", "restarted", "lost-contact", "added", "removed"] as const;
const CONFIDENCES = ["proven", "probable", "unknown"] as const;
const LIST_LIMIT = 100;

/** A line of a log file. */
export interface ExplainedPlace {
  readonly file: string;
  readonly line: number;
  /**
   * Set if the file is a series of JSON objects without line breaks. `line` then counts objects.
   */
  readonly isObject?: true;
}

export interface Explanation {
  /** A later explanation with the same id replaces this one, or retracts it if it has no type. */
  readonly id: string;
  readonly type: (typeof TYPES)[number];
  /** When it happened, as a Unix time in milliseconds on the same clock as the message's `ts`. */
  readonly at: number;
  /** When the cluster had a leader again, or the member returned. */
  readonly until?: number;
  /** The winner was only heard of at `at`, and may have been elected long before. */
  readonly firstSeen?: true;
  /** The affected member, or the winner of an election. */
  readonly node?: string;
  readonly term?: number;
  /** The previous leader. */
  readonly before?: string;
  readonly candidates: readonly string[];
  /** Who voted for the winner. */
  readonly voters: readonly string[];
  /**
   * The attempts to elect a leader, up to the next explained election, and how many had no winner.
   */
  readonly tries?: { readonly all: number; readonly failed: number };
  /** The cause, as a sentence. Absent in explanations about a member. */
  readonly reason?: string;
  readonly confidence: (typeof CONFIDENCES)[number];
  readonly evidence: readonly ExplainedPlace[];
  /** If the cause is unknown: the most frequent warnings near it, each with its first line. */
  readonly warnings?: readonly ExplainedWarning[];
}

interface ExplainedWarning extends ExplainedPlace {
  readonly text: string;
  readonly count: number;
}

/** Parses one explanation. Returns undefined if a required field is missing. */
export function readExplanation(json: JsonObject): Explanation | undefined {
  const id = optionalText(ownField(json, "id"));
  const said = ownField(json, "type");
  const type = TYPES.find((known) => known === said);
  const at = finite(ownField(json, "at"));
  if (id === undefined || type === undefined || at === undefined) return undefined;
  const until = finite(ownField(json, "until"));
  const term = finite(ownField(json, "term"));
  const node = uuidOf(ownField(json, "node"));
  const before = uuidOf(ownField(json, "before"));
  const reason = optionalText(ownField(json, "reason"));
  const tries = ownField(json, "tries");
  const [all = 0, failed = 0] = ["all", "failed"].map((key) =>
    isObject(tries) ? Math.floor(finite(ownField(tries, key)) ?? 0) : 0,
  );
  const warnings = listIn(ownField(json, "warnings")).filter(isObject).flatMap(readWarning);
  return {
    id,
    type,
    at,
    ...(until !== undefined && until >= at && { until }),
    ...(ownField(json, "firstSeen") === true && { firstSeen: true }),
    ...(term !== undefined && { term }),
    ...(node !== undefined && { node }),
    ...(before !== undefined && { before }),
    ...(reason !== undefined && { reason }),
    ...(isObject(tries) && failed >= 0 && failed <= all && { tries: { all, failed } }),
    candidates: uuidsIn(ownField(json, "candidates")),
    voters: uuidsIn(ownField(json, "voters")),
    confidence: CONFIDENCES.find((known) => known === ownField(json, "confidence")) ?? "unknown",
    evidence: listIn(ownField(json, "evidence")).flatMap(readPlace),
    ...(warnings.length > 0 && { warnings }),
  };
}

function readWarning(json: JsonObject): readonly ExplainedWarning[] {
  const text = optionalText(ownField(json, "text")) ?? "";
  const count = finite(ownField(json, "count")) ?? 1;
  return readPlace(json).map((place) => ({ ...place, text, count }));
}

export function readPlace(json: unknown): readonly ExplainedPlace[] {
  if (!isObject(json)) return [];
  const file = optionalText(ownField(json, "file"));
  const line = finite(ownField(json, "line"));
  if (file === undefined || line === undefined) return [];
  return [{ file, line, ...(ownField(json, "isObject") === true && { isObject: true }) }];
}

export function listIn(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value.slice(0, LIST_LIMIT) : [];
}

export function uuidsIn(value: unknown): readonly string[] {
  return listIn(value).flatMap((item) => uuidOf(item) ?? []);
}
