/** What entries are called: in a cell, and in the sentence about a new leader's no-op. */
import { displayText } from "#viewer/core/base/index.ts";
import type { EntryId, ReplicatedLogs, ShownName } from "./logs.ts";
import { termInRuns } from "./term-runs.ts";

export const WHY_NO_OP = "A new leader adds one.";

/** The key of an entry in `ReplicatedLogs.names`. */
export function nameKey({ index, term }: EntryId): string {
  return `${index} ${term}`;
}

export function nameIn(logs: ReplicatedLogs, entry: EntryId | undefined): ShownName | undefined {
  return entry && logs.names?.get(nameKey(entry));
}

/** I and O are left out, because they stand beside numbers. */
export const LETTERS = "ABCDEFGHJKLMNPQRSTUVWXYZ";
/** It shares no factor with the number of letters, so rivals differ unless 24 terms lie between. */
const LETTERS_PER_TERM = 5;

/**
 * The letter of a write without a label. It follows from index and term alone, so it is the same
 * on every screen, and for a viewer who comes late. A leader's writes run through the alphabet.
 * A number follows if another write had that letter (`WriteOrdinals`).
 */
export function letterOf(
  entry: EntryId,
  {
    kind,
    label,
    ordinal,
  }: { readonly [Field in keyof ShownName]?: ShownName[Field] | undefined } = {},
): string | undefined {
  if (kind !== "write" || label?.trim()) return undefined;
  const letter = LETTERS[(entry.index - 1 + LETTERS_PER_TERM * (entry.term - 1)) % LETTERS.length];
  return letter && `${letter}${ordinal ?? ""}`;
}

/**
 * The kinds that a cell words differently. It has the term above the word, so a plural would read
 * as a count: "1 members".
 */
const KIND_WORDS: ReadonlyMap<string, string> = new Map([
  ["members", "config"],
  ["other", ""],
]);

/**
 * An entry's label, its letter or else its kind, such as "x = 1", "K" or "no-op", safe to display.
 * The kind `other` gives no text.
 */
export function nameText(logs: ReplicatedLogs, entry: EntryId | undefined): string | undefined {
  const name = nameIn(logs, entry);
  if (entry === undefined || name === undefined) return undefined;
  const kind = name.kind?.trim() ?? "";
  const text = letterOf(entry, name) ?? (name.label?.trim() || (KIND_WORDS.get(kind) ?? kind));
  return text ? displayText(text) : undefined;
}

/**
 * Whether the entry is a no-op, and is seen to be the first of its term. A leader may append no-ops
 * later too, as etcd does in place of a change of members that it refuses.
 */
export function isOpeningNoOp(logs: ReplicatedLogs, entry: EntryId): boolean {
  if (nameIn(logs, entry)?.kind !== "no-op") return false;
  const { index, term } = entry;
  const followsOlderTerm = [...logs.members.values()].some(
    ({ runs }) => termInRuns(runs, index) === term && (termInRuns(runs, index - 1) ?? term) < term,
  );
  return index === 1 || followsOlderTerm;
}

/**
 * Explains a new leader's no-op, or returns undefined for any other entry. `leader` is the name of
 * the leader of the entry's term, if that is known.
 */
export function describeNoOp(
  logs: ReplicatedLogs,
  entry: EntryId,
  leader: string | undefined,
): { readonly lead: string; readonly rest: string } | undefined {
  if (!isOpeningNoOp(logs, entry)) return undefined;
  const what = leader === undefined ? `the no-op of term ${entry.term}` : `${leader}’s no-op`;
  return { lead: `Entry ${entry.index} is ${what}.`, rest: WHY_NO_OP };
}

/** "entry 4" or "entries 4–6". */
export function entriesText(first: number, last: number): string {
  return first < last ? `entries ${first}–${last}` : `entry ${first}`;
}
