/** Reads what a source calls a log entry. Messages and members' reports use the same two fields. */
import { type JsonObject, copyString, displayText, isObject } from "../base/index.ts";
import { finite } from "./read-field.ts";

export interface EntryName {
  /** The kind of entry: `write`, `no-op`, `members` and so on. */
  readonly kind?: string;
  /** The source's own short text, such as `x = 1`. Show it through `displayText`. */
  readonly label?: string;
}

/** An entry in a member's report. */
export interface NamedEntry extends EntryName {
  readonly index: number;
  readonly term: number;
}

/** The most entries that are read from one message or report, counted from its end. */
export const ENTRIES_LIMIT = 16;
const KIND_LIMIT = 32;
const LABEL_LIMIT = 64;

export function entryName({ kind, label }: JsonObject): EntryName {
  const name: { kind?: string; label?: string } = {};
  if (typeof kind === "string" && kind.length <= KIND_LIMIT) name.kind = kind;
  // A long label is copied, because a slice would keep the whole text in memory.
  if (typeof label === "string") {
    name.label = label.length > LABEL_LIMIT ? copyString(displayText(label, LABEL_LIMIT)) : label;
  }
  return name;
}

/**
 * Reads the last entries of a member's report. A missing index or term becomes 0, which no entry
 * has.
 */
export function namedEntries(list: readonly unknown[]): readonly NamedEntry[] {
  return list
    .slice(-ENTRIES_LIMIT)
    .filter(isObject)
    .map((entry) => ({
      index: finite(entry["index"]) ?? 0,
      term: finite(entry["term"]) ?? 0,
      ...entryName(entry),
    }));
}
