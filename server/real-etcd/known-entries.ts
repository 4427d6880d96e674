/**
 * What the messages have shown of the replicated log. In Raft, an entry's index and term identify
 * all entries before it. So it is enough to know where each term begins and which term precedes
 * it: a member's whole log then follows from its last entry.
 */
import {
  ENTRIES_LIMIT,
  type EntryName,
  type LogPosition,
  type NamedEntry,
} from "#viewer/core/protocol/index.ts";
import { nameOfEntry } from "./entry-names.ts";
import type { WireEntry, WireMessage } from "./wire-decoder.ts";

interface TermStart {
  /**
   * The index of the term's first entry. If `previousTerm` is unknown, only the lowest index seen.
   */
  readonly first: number;
  readonly previousTerm: number | undefined;
}

const TERMS_KEPT = 1_000;
const ENTRIES_KEPT = 4 * ENTRIES_LIMIT;
/**
 * The largest network buffer that a stored entry may keep in memory. If an entry is a slice of a
 * larger buffer, only its name is stored.
 */
const HELD_BYTES = 65_536;
/** The most terms that the field `raft.logTerms` may list. */
const RUNS_LIMIT = 16;

export class KnownEntries {
  /**
   * Where every log ends at startup. Each member begins with one entry of term 1 per member, and
   * these entries are never sent.
   */
  readonly firstEnd: LogPosition;
  /** The newest entry that a leader is known to have committed. */
  committed: LogPosition;
  /**
   * Called with the entries of every append. Most entries come several times, once per follower.
   */
  onEntries: ((entries: readonly WireEntry[]) => void) | undefined;
  readonly #starts = new Map<number, TermStart>([[1, { first: 1, previousTerm: 0 }]]);
  /**
   * The newest entries, by index and term. Under load most are dropped before anyone looks at them,
   * so their names are worked out only on demand.
   */
  readonly #recent = new Map<string, WireEntry | EntryName>();
  #newest: LogPosition = { index: 0, term: 0 };

  constructor(members: number) {
    this.firstEnd = { index: members, term: 1 };
    this.committed = this.firstEnd;
  }

  /** Records the entries of an append, and returns the position of the last one. */
  addAppend({ index, logTerm, entries }: WireMessage): LogPosition {
    let last: LogPosition = { index, term: logTerm };
    this.addEntry(last);
    for (const entry of entries) {
      if (entry.term !== last.term) this.addStart(entry.term, last);
      last = entry;
    }
    for (const entry of entries.slice(-ENTRIES_LIMIT)) this.#keep(entry);
    this.onEntries?.(entries);
    return { index: last.index, term: last.term };
  }

  /** Records that the entries of `term` begin right after `previous`. */
  addStart(term: number, previous: LogPosition): void {
    if (previous.term >= term) return;
    this.#starts.set(term, { first: previous.index + 1, previousTerm: previous.term });
    dropOldest(this.#starts, TERMS_KEPT);
  }

  /** Records that some member's log has an entry at this position. */
  addEntry({ index, term }: LogPosition): void {
    if (term === 0 || index >= (this.#starts.get(term)?.first ?? Infinity)) return;
    this.#starts.set(term, { first: index, previousTerm: undefined });
    dropOldest(this.#starts, TERMS_KEPT);
  }

  /** Records that the leader of `term` has committed its log up to `index`. */
  addCommit(term: number, index: number): void {
    if (index > this.committed.index) this.committed = this.entryAt(term, index) ?? this.committed;
  }

  /** The entry at `index` in the log of the leader of `term`, if its term is known. */
  entryAt(term: number, index: number): LogPosition | undefined {
    let each = term;
    for (let start = this.#starts.get(each); start; start = this.#starts.get(each)) {
      if (start.first <= index) return { index, term: each };
      each = start.previousTerm ?? 0;
    }
    return undefined;
  }

  isInLog({ index, term }: LogPosition, end: LogPosition): boolean {
    return index <= end.index && this.entryAt(end.term, index)?.term === term;
  }

  /**
   * What became of an entry, or undefined if that is unknown. An entry is lost once a conflicting
   * entry is committed.
   */
  fateOf({ index, term }: LogPosition): "committed" | "uncommitted" | "lost" | undefined {
    const { committed } = this;
    if (index > committed.index) return term < committed.term ? "lost" : "uncommitted";
    const winner = this.entryAt(committed.term, index);
    return winner && (winner.term === term ? "committed" : "lost");
  }

  /** Whether we still have every entry above the index `after` in the log that ends at `end`. */
  hasSeenAll(after: number, end: LogPosition): boolean {
    for (let index = end.index; index > after; index -= 1) {
      const entry = this.entryAt(end.term, index);
      if (entry === undefined) return false;
      const start = this.#starts.get(entry.term);
      const isNoOp = start?.first === index && start.previousTerm !== undefined;
      if (!isNoOp && !this.#recent.has(keyOf(entry))) return false;
    }
    return true;
  }

  /** The new end of a log after it has stored `entry`, which overwrites any conflicting entries. */
  endWith(end: LogPosition, entry: LogPosition): LogPosition {
    if (entry.index > end.index || entry.term > end.term) return entry;
    const own = this.entryAt(end.term, entry.index) ?? entry;
    return own.term === entry.term ? end : entry;
  }

  /** `raft.logTerms` of the log that ends with this entry. */
  termsUpTo(end: LogPosition): string {
    const runs: string[] = [];
    let { term } = end;
    for (let start = this.#starts.get(term); start; start = this.#starts.get(term)) {
      runs.unshift(`${start.first}:${term}`);
      if (runs.length === RUNS_LIMIT) break;
      term = start.previousTerm ?? 0;
    }
    return runs.join(" ");
  }

  /** `raft.lastEntries` of the log that ends with this entry. */
  namesUpTo(end: LogPosition): readonly NamedEntry[] {
    const named: NamedEntry[] = [];
    for (let index = Math.max(1, end.index - ENTRIES_LIMIT + 1); index <= end.index; index += 1) {
      const entry = this.entryAt(end.term, index);
      const name = entry && this.#nameOf(entry);
      if (entry && name) named.push({ ...entry, ...name });
    }
    return named;
  }

  #nameOf(position: LogPosition): EntryName | undefined {
    if (position.index <= this.firstEnd.index) return { kind: "members" };
    const entry = this.#recent.get(keyOf(position));
    return entry && "data" in entry ? nameOfEntry(entry) : entry;
  }

  /**
   * Stores an entry if it is newer than all before it. Repeats are common: every follower gets the
   * same entries, and one that catches up gets old ones.
   */
  #keep(entry: WireEntry): void {
    const { index, term } = this.#newest;
    if (entry.term < term || (entry.term === term && entry.index <= index)) return;
    this.#newest = { index: entry.index, term: entry.term };
    const isLarge = entry.data.buffer.byteLength > HELD_BYTES;
    this.#recent.set(keyOf(entry), isLarge ? nameOfEntry(entry) : entry);
    dropOldest(this.#recent, ENTRIES_KEPT);
  }
}

function keyOf({ index, term }: LogPosition): string {
  return `${index} ${term}`;
}

function dropOldest<Key>(map: Map<Key, unknown>, most: number): void {
  if (map.size <= most) return;
  const [oldest] = map.keys();
  if (oldest !== undefined) map.delete(oldest);
}
