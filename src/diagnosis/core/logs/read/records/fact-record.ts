/**
 * The objects that store facts. Later stages fill in owner and aligned time without copying them.
 */
import { LineRecord, type StoredLine, storeLine } from "./line-record.ts";
import type { KeptFact, LogFact, LoggedFact } from "../log-fact.ts";
import { keptOf } from "./kept-facts.ts";

export class FactRecord<Owner> extends LineRecord implements LoggedFact {
  declare readonly fact: KeptFact;
  declare readonly term: number | undefined;

  constructor(line: StoredLine, fact: KeptFact, term: number | undefined) {
    super(line);
    this.fact = fact;
    this.term = term;
  }

  get owner(): Owner {
    return this.writer as Owner;
  }

  set owner(owner: Owner) {
    this.writer = owner;
  }
}

/** Copies a record with a new owner. If `fact` is given, it replaces both the fact and the term. */
export function factRecord<Owner>(
  logged: LoggedFact & { readonly at?: number },
  owner: Owner,
  fact?: LogFact | KeptFact,
): FactRecord<Owner> {
  const line = storeLine(logged, owner);
  const record =
    fact === undefined
      ? new FactRecord<Owner>(line, logged.fact, logged.term)
      : new FactRecord<Owner>(line, keptOf(fact), termIn(fact));
  if (logged.at !== undefined) record.at = logged.at;
  return record;
}

/** Sets a fact's owner: in place if the record has none yet, and otherwise in a copy. */
export function ownedBy(logged: LoggedFact, owner: string): FactRecord<string> {
  if (!(logged instanceof FactRecord) || logged.owner !== undefined) {
    return factRecord(logged, owner);
  }
  logged.owner = owner;
  return logged as FactRecord<string>;
}

type TimedRecord<Owner> = LoggedFact & { readonly owner: Owner; readonly at: number };

/** Copies a record into a plain object without getters. */
export function plainFact<Owner>(timed: TimedRecord<Owner>): TimedRecord<Owner> {
  const { fact, term, file, line, time, source, system, member, owner, at, program, pid, group } =
    timed;
  return { fact, term, file, line, time, source, system, member, owner, at, program, pid, group };
}

/** The term of a freshly parsed fact. A stored fact has its term in its record instead. */
export function termIn(fact: KeptFact): number | undefined {
  return (fact as { readonly term?: number }).term;
}

export function hasSameFields<Fields extends object>(a: Fields, b: Fields): boolean {
  for (const key in a) if (a[key] !== b[key] || (a[key] === undefined && !(key in b))) return false;
  for (const key in b) if (!(key in a)) return false;
  return true;
}
