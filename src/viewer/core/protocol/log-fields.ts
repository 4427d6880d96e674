/** Reads what Raft's messages say about the log, whatever a program calls the fields. */
import { isObject } from "../base/index.ts";
import {
  ElectionFields,
  type FieldName,
  type LogPosition,
  numberOf,
  positionOf,
} from "./raft-fields.ts";

export class RaftFields extends ElectionFields {
  #entries: readonly LogPosition[] | undefined;
  #corners: readonly LogPosition[] | undefined;

  has(name: FieldName): boolean {
    return this.fields[name] !== undefined;
  }

  /** Whether the field is present but is not a whole number. */
  isUnreadable(name: FieldName): boolean {
    return this.has(name) && this.number(name) === undefined;
  }

  get isSuccess(): boolean | undefined {
    return this.flag("success");
  }

  get prevLog(): LogPosition | undefined {
    return positionOf(this.index("prevLogIndex"), this.number("prevLogTerm"));
  }

  /** The index and term of the last entry in a snapshot. */
  get snapshot(): LogPosition | undefined {
    return positionOf(this.index("lastIncludedIndex"), this.number("lastIncludedTerm"));
  }

  get leaderCommit(): number {
    return this.index("leaderCommit") ?? 0;
  }

  /** The terms of the new entries; undefined if they can't be read. */
  get entryTerms(): readonly number[] | undefined {
    const { entries } = this.fields;
    if (!Array.isArray(entries)) return entries ? undefined : [];
    const terms = entries.map(termOfEntry);
    return terms.every((term) => term !== undefined) ? terms : undefined;
  }

  /**
   * The entry at prevLogIndex, followed by the appended entries that can be parsed. Empty if one of
   * them has no valid term.
   */
  get entries(): readonly LogPosition[] {
    this.#entries ??= this.#readEntries();
    return this.#entries;
  }

  /**
   * The first and the last of `entries` in each term. The entries between them follow from these.
   */
  get corners(): readonly LogPosition[] {
    this.#corners ??= this.entries.filter(
      ({ term }, n, all) => all[n - 1]?.term !== term || all[n + 1]?.term !== term,
    );
    return this.#corners;
  }

  #readEntries(): readonly LogPosition[] {
    const before = this.prevLog;
    if (before === undefined) return [];
    const positions = [before];
    for (const term of this.entryTerms ?? []) {
      const position = positionOf(before.index + positions.length, term);
      if (position === undefined) return [];
      positions.push(position);
    }
    return positions;
  }
}

function termOfEntry(entry: unknown): number | undefined {
  if (!isObject(entry)) return undefined;
  const plain = entry["term"] ?? entry["Term"];
  if (plain !== undefined) return numberOf(plain);
  // Accept another name with “term” in it, such as `CommandTerm`, if there is only one.
  const keys = Object.keys(entry).filter((key) => /term(?!i)/i.test(key) && !/snapshot/i.test(key));
  return keys.length === 1 ? numberOf(entry[keys[0] ?? ""]) : undefined;
}
