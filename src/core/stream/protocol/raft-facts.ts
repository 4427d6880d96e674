/**
 * Reads the Raft facts that a node may report about itself. A new number is one row in the list
 * here; the compiler asks for its name on the page.
 */
import { isObject } from "../../base/index.ts";
import { type NamedEntry, namedEntries } from "./entry-name.ts";
import { finite, own, optionalText } from "./read-field.ts";

/** Named as in Figure 2 of the Raft paper, and listed in display order. */
export const RAFT_NUMBERS = [
  "term",
  "commitIndex",
  "lastApplied",
  "lastLogIndex",
  "lastLogTerm",
  // The highest index that the leader knows to be replicated on this node.
  "matchIndex",
  "electionTimeoutMs",
  // The remaining fields are counters since process start, which help explain leader changes.
  "leaderChanges",
  "lateHeartbeats",
  "slowApplies",
  "slowDiskWrites",
] as const;

type RaftNumber = (typeof RAFT_NUMBERS)[number];

/** A node reports any subset of them. */
export interface RaftFacts extends Partial<Readonly<Record<RaftNumber, number>>> {
  readonly votedFor?: string;
  /** The terms of its last entries: `41:3 47:5` is term 3 from index 41, and term 5 from 47. */
  readonly logTerms?: string;
  /** What its last entries are, for a viewer who has missed their messages. */
  readonly lastEntries?: readonly NamedEntry[];
  /** Its entries up to this index have been replaced by a snapshot. */
  readonly snapshotIndex?: number;
}

const LOG_TERMS = /^[1-9]\d{0,14}:[1-9]\d{0,14}(?: [1-9]\d{0,14}:[1-9]\d{0,14}){0,15}$/;

/** A log that counts from 0 reports -1 while it is empty. */
const LOWEST = -1;

/** Parses a node's Raft facts, ignoring fields of the wrong type. It tells of negative numbers. */
export function raftFacts(
  json: unknown,
  onNegative?: (name: RaftNumber) => void,
): RaftFacts | undefined {
  if (!isObject(json)) return undefined;
  const facts: { -readonly [K in keyof RaftFacts]: RaftFacts[K] } = {};
  // `own` is slow under load, and `Object.prototype` has no numbers.
  for (const name of RAFT_NUMBERS) {
    const value = finite(json[name]);
    if (value === undefined) continue;
    if (value < LOWEST) onNegative?.(name);
    else facts[name] = value;
  }
  const votedFor = optionalText(own(json, "votedFor"));
  if (votedFor !== undefined) facts.votedFor = votedFor;
  const logTerms = optionalText(own(json, "logTerms"));
  if (logTerms !== undefined && LOG_TERMS.test(logTerms)) facts.logTerms = logTerms;
  const lastEntries = json["lastEntries"];
  if (Array.isArray(lastEntries)) facts.lastEntries = namedEntries(lastEntries);
  const snapshotIndex = finite(own(json, "snapshotIndex"));
  if (snapshotIndex !== undefined && snapshotIndex >= LOWEST) facts.snapshotIndex = snapshotIndex;
  return Object.keys(facts).length > 0 ? facts : undefined;
}
