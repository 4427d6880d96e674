/**
 * Reads the Raft facts that a node may report about itself. To add a number, list it in
 * `RAFT_NUMBERS`; the compiler then asks for its label on the page.
 */
import { isObject } from "../base/index.ts";
import { storedText } from "./client-request.ts";
import { type NamedEntry, namedEntries } from "./entry-name.ts";
import { finite, ownField, optionalText } from "./read-field.ts";
import { readUuid } from "./uuid.ts";

/** The numeric facts, in display order. They are named as in Figure 2 of the Raft paper. */
export const RAFT_NUMBERS = [
  "term",
  "commitIndex",
  "lastApplied",
  "lastLogIndex",
  "lastLogTerm",
  // The highest index that the leader knows to be replicated on this node.
  "matchIndex",
  "electionTimeoutMs",
  // How soon and how late a follower stands for election after its timer was restarted.
  "electionTimeoutMinMs",
  "electionTimeoutMaxMs",
  // For how long a leader has taken no work, and a follower has heard a leader that it can't call.
  "stalledMs",
  "leaderUnreachableMs",
  // The remaining fields are counters since process start, which help explain leader changes.
  "leaderChanges",
  "lateHeartbeats",
  "slowApplies",
  "slowDiskWrites",
] as const;

type RaftNumber = (typeof RAFT_NUMBERS)[number];

/** What a node reports about its Raft state. Every field is optional. */
export interface RaftFacts extends Partial<Readonly<Record<RaftNumber, number>>> {
  readonly votedFor?: string;
  /** The terms of its last entries: `41:3 47:5` is term 3 from index 41, and term 5 from 47. */
  readonly logTerms?: string;
  /** The node's last entries, for a viewer that has missed the messages that carried them. */
  readonly lastEntries?: readonly NamedEntry[];
  /** Its entries up to this index have been replaced by a snapshot. */
  readonly snapshotIndex?: number;
  /** What its own state machine holds now, in a few characters, such as `x = 7`. */
  readonly stored?: string;
}

const LOG_TERMS = /^[1-9]\d{0,14}:[1-9]\d{0,14}(?: [1-9]\d{0,14}:[1-9]\d{0,14}){0,15}$/;

/** The lowest valid number: a log that counts from 0 reports -1 while it is empty. */
const LOWEST = -1;

export const LOW_NUMBER = "A number in the source's raft is below -1, so it counts as unknown.";

/**
 * Parses a node's Raft facts, ignoring fields of the wrong type. A number below -1 is left out, and
 * reported to `onLow`.
 */
export function raftFacts(json: unknown, onLow?: () => void): RaftFacts | undefined {
  if (!isObject(json)) return undefined;
  const facts: { -readonly [K in keyof RaftFacts]: RaftFacts[K] } = {};

  // Read the fields directly, because `ownField()` is slow under load. No inherited property is a
  // number.
  for (const name of RAFT_NUMBERS) {
    const value = finite(json[name]);
    if (value === undefined) continue;
    if (value < LOWEST) {
      onLow?.();
    } else {
      facts[name] = value;
    }
  }

  const vote = ownField(json, "votedFor");
  // Libraries that number their members write 0 or -1 for no vote.
  const votedFor = vote === 0 || vote === -1 ? undefined : readUuid(vote);
  if (votedFor !== undefined) facts.votedFor = votedFor;
  const logTerms = optionalText(ownField(json, "logTerms"));
  if (logTerms !== undefined && LOG_TERMS.test(logTerms)) facts.logTerms = logTerms;
  const lastEntries = json["lastEntries"];
  if (Array.isArray(lastEntries)) facts.lastEntries = namedEntries(lastEntries);
  const snapshotIndex = finite(ownField(json, "snapshotIndex"));
  if ((snapshotIndex ?? 0) < LOWEST) {
    onLow?.();
  } else if (snapshotIndex !== undefined) {
    facts.snapshotIndex = snapshotIndex;
  }

  const stored = storedText(json["stored"]);
  if (stored !== undefined) facts.stored = stored;
  return Object.keys(facts).length > 0 ? facts : undefined;
}
