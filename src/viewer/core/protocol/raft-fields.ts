/**
 * Reads the fields of Raft's messages, whatever a program calls them: `lastLogIndex`,
 * `CandidateLastLogIdx` or `last_log: {index}`.
 */
import { type JsonObject, isObject } from "../base/index.ts";
import type { EventMessage } from "./message.ts";

/** An entry's place in a log. Both numbers are at least 1, or both are 0 for an empty log. */
export interface LogPosition {
  readonly index: number;
  readonly term: number;
}

/** The position at which an empty log ends. */
const EMPTY: LogPosition = { index: 0, term: 0 };

export function positionOf(index?: number, term?: number): LogPosition | undefined {
  if (!Number.isSafeInteger(index) || !Number.isSafeInteger(term)) return undefined;
  const position = { index: index as number, term: term as number };
  if (position.index === 0) return EMPTY;
  return position.index > 0 && position.term > 0 ? position : undefined;
}

/** Reads a finite number, which may also be written as a string. */
export function numberOf(value: unknown): number | undefined {
  if (typeof value === "string") return /^-?\d+(?:\.\d+)?$/.test(value) ? Number(value) : undefined;
  return typeof value === "number" && Number.isFinite(value) ? value : undefined;
}

const WHOSE = "(?:leaders?|candidates?|cand|follower|voter|sender|peer|server|node|reply|my)?";
const INDEX = "(?:index|idx|id)";
const LOG = "(?:log)?(?:entry)?";
const SNAPSHOT = "(?:last(?:included?|snapshot)|snapshot(?:last)?)(?:log)?";
/**
 * For each field's name in the Raft paper, a pattern of the names that programs give it. The
 * patterns match in lower case, without `_` or `-`.
 */
const NAMES = {
  term: `${WHOSE}(?:cur|curr|current)?term(?:id|num|number)?`,
  lastLogIndex: `${WHOSE}last${LOG}${INDEX}`,
  lastLogTerm: `${WHOSE}last${LOG}term`,
  prevLogIndex: `${WHOSE}pre(?:v|vious)?${LOG}${INDEX}`,
  prevLogTerm: `${WHOSE}pre(?:v|vious)?${LOG}term`,
  lastIncludedIndex: `${SNAPSHOT}${INDEX}`,
  lastIncludedTerm: `${SNAPSHOT}term`,
  entries: `${WHOSE}(?:new|append|log)?(?:entries|entrys|entry|logs?|ents)`,
  leaderCommit: `${WHOSE}commit(?:t?ed)?${INDEX}?`,
  voteGranted: "(?:is)?(?:voted?|(?:vote)?grant(?:ed)?|grant(?:ed)?vote)",
  success: "(?:is|append)?(?:succ|success|successful|succeed|succeeded|ok|accept|accepted)",
  candidateId: `cand(?:idate)?${INDEX}?`,
  leaderId: `leader${INDEX}?`,
  preVote: "(?:is)?pre(?:vote|election)?",
  call: "call",
} as const;

export type FieldName = keyof typeof NAMES;

const PATTERNS = Object.entries(NAMES).map(
  ([name, others]) => [name as FieldName, new RegExp(`^(?:${others})$`)] as const,
);
/** Names of objects that merely wrap the fields, such as `args` in `{args: {term: 3}}`. */
const WRAPPER = /^(?:args|reply|body|payload|data|msg|message|header|base\w*)$/i;
const CACHE_LIMIT = 1_000;
const meanings = new Map<string, FieldName | null>();

function meaningOf(key: string): FieldName | null {
  if (key.length > 64) return null;
  let meaning = meanings.get(key);
  if (meaning === undefined) {
    const plain = key.toLowerCase().replaceAll(/[_-]/g, "");
    meaning = PATTERNS.find(([, pattern]) => pattern.test(plain))?.[0] ?? null;
    if (meanings.size >= CACHE_LIMIT) meanings.clear();
    meanings.set(key, meaning);
  }
  return meaning;
}

/** Whether a payload's field is one of Raft's, or an object that may hold some. */
export function isRaftField(key: string, value: unknown): boolean {
  if (meaningOf(key) !== null) return true;
  if (!isObject(value)) return false;
  return WRAPPER.test(key) || Object.keys(value).some((inner) => meaningOf(key + inner) !== null);
}

type Fields = Partial<Record<FieldName, unknown>>;

/**
 * Collects a payload's fields under their names in the Raft paper. A key with exactly that name
 * wins. If two other spellings have different values, the field counts as unknown.
 */
function fieldsOf(payload: JsonObject): Fields {
  const exact: Fields = {};
  const others: Fields = {};

  const take = (key: string, value: unknown): void => {
    const name = meaningOf(key);
    if (name === null) return;
    // Null means absent, except where it says that there is no entry.
    if (value === null && name !== "entries" && !(name in IF_NONE)) return;
    if (key.toLowerCase() === name.toLowerCase()) {
      exact[name] = value;
    } else {
      others[name] = name in others && others[name] !== value ? undefined : value;
    }
  };
  for (const [key, value] of Object.entries(payload)) {
    if (!isObject(value) || meaningOf(key) === "entries") {
      take(key, value);
    } else {
      const prefix = WRAPPER.test(key) ? "" : key;
      for (const [inner, each] of Object.entries(value)) {
        // A top-level field wins over a nested field of the same name.
        if (!Object.hasOwn(payload, prefix + inner)) take(prefix + inner, each);
      }
    }
  }

  return { ...others, ...exact };
}

/** What to add to an index so that the first entry is 1; undefined if that is not known. */
export type Shift = number | undefined;
type IndexName = "prevLogIndex" | "lastLogIndex" | "leaderCommit" | "lastIncludedIndex";
export type MessageShifts = Readonly<Record<IndexName, Shift>>;

/**
 * The values with which programs say “no entry” if they can't use -1: null, or the largest unsigned
 * integer. JSON parses 2^64 - 1 as 2^64.
 */
const NONE: ReadonlySet<unknown> = new Set([null, 2 ** 32 - 1, 2 ** 64]);
/** The number that replaces a value in `NONE`, for each field that may say “no entry”. */
const IF_NONE: Partial<Record<FieldName, number>> = {
  prevLogIndex: -1,
  prevLogTerm: 0,
  lastLogIndex: -1,
  lastLogTerm: 0,
  leaderCommit: -1,
};

/**
 * Reads the fields of a vote request or reply. The subclass `RaftFields` adds the fields about the
 * log.
 */
export class ElectionFields {
  readonly #shifts: MessageShifts | undefined;
  protected readonly fields: Fields;

  constructor({ payload = {} }: Pick<EventMessage, "payload">, shifts?: MessageShifts) {
    this.#shifts = shifts;
    this.fields = fieldsOf(payload);
  }

  /** Reads a whole number as the program wrote it, without shifting indexes. */
  number(name: FieldName): number | undefined {
    const value = numberOf(this.fields[name]);
    if (NONE.has(value ?? this.fields[name]) && name in IF_NONE) return IF_NONE[name];
    return Number.isSafeInteger(value) ? value : undefined;
  }

  /**
   * Reads an index, shifted so that the first entry is 1. Undefined while it is unknown whether the
   * program counts from 0 or 1.
   */
  index(name: IndexName): number | undefined {
    const index = this.number(name);
    const shift = this.#shifts ? this.#shifts[name] : 0;
    return index === undefined || shift === undefined ? undefined : index + shift;
  }

  /** The message's term. Terms begin at 1, so 0 means that the field was not set. */
  get term(): number | undefined {
    const term = this.number("term") ?? 0;
    return term > 0 ? term : undefined;
  }

  /** The number of the call, which is the same on a request and its reply. */
  get call(): number | undefined {
    return this.number("call");
  }

  get isGranted(): boolean | undefined {
    return this.flag("voteGranted") ?? this.flag("success");
  }

  get isPreVote(): boolean {
    return this.flag("preVote") === true;
  }

  get lastLog(): LogPosition | undefined {
    return positionOf(this.index("lastLogIndex"), this.number("lastLogTerm"));
  }

  protected flag(name: FieldName): boolean | undefined {
    const value = this.fields[name];
    const word = typeof value === "string" ? value.toLowerCase() : value;
    if (word === true || word === "true") return true;
    return word === false || word === "false" ? false : undefined;
  }
}

/** True if a log that ends with `a` is less up-to-date than one that ends with `b` (§5.4.1). */
export function isBehind(a: LogPosition, b: LogPosition): boolean {
  return a.term < b.term || (a.term === b.term && a.index < b.index);
}
