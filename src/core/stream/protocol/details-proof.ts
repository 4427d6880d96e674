/**
 * The second step in reading an event's `details`: decides what its name proves. A name proves a
 * role or a vote only if all the rest is understood. This file lists what is understood, and not
 * what is suspect, so that a word which nobody thought of costs a meaning and never gives one.
 * `details-proof.test.ts` has examples.
 */
import { rewriteJson } from "../../base/index.ts";
import { unquoted } from "./details-kind.ts";
import { UNREAD, isLeaderKind, knownKindOf } from "./kinds.ts";
import { electionKindOf, isVoteGranted, preVoteKindOf } from "./votes.ts";

/** What a name would prove: that its sender leads, that it stands, or how it has voted. */
type Claim = "leads" | "stands" | "voted";

/** Returns the event's kind: its name, marked as `UNREAD` if that must not count as evidence. */
export function provenKind(name: string, details: unknown): string {
  const claim = claimOf(name);
  return claim === undefined || isUnderstood(details, name, claim) ? name : name + UNREAD;
}

/** Other replies claim nothing. They must keep their names, or their senders would seem silent. */
function claimOf(name: string): Claim | undefined {
  if (isVoteGranted({ details: name }) !== undefined) return "voted";
  if ((electionKindOf(name) ?? preVoteKindOf(name)) === "request") return "stands";
  return isLeaderKind(knownKindOf(name) ?? "") ? "leads" : undefined;
}

/** Longer details are not understood, which bounds the time for each pattern. */
const LENGTH_LIMIT = 1_024;
/** Matches a list of entries, whose contents are the application's. */
const ENTRIES = /entries["']? ?[=:] ?\[(?:.*\])?/is;
/** Matches a member's name, as in `to beta`, `to raft@beta` or `leaderId=beta`. */
const MEMBER =
  /(\b(?:from|to|for|by) |(?:from|to|leader|candidate|voter|peer|node|source|target|sender|receiver|src|de?st|addr|id)[=:] ?)[\w.@-]+/gi;
/** Matches the flags of a request. Any other `true` or `false` may be an answer. */
const FLAG = /(?:pre.?vote|transfer|done)[=:] ?(?:true|false)|(?:reply|response)[=:] ?false/gi;
/** Matches a number or an id, also after a letter as in `t=3`, and the value of an empty field. */
const NUMBER = /\b(?:[a-z][=:#])?[a-z]*\d[a-z\d]*|(?<=\w[=:] ?)(?:none|null)\b/gi;
/** Matches a word, a part of `prevLogIndex`, or a sign such as a tick. */
const WORD = /\p{Lu}+(?!\p{Ll})|[\p{L}\p{So}]\p{Ll}*/gu;
const RAFT_WORDS: ReadonlySet<string> = new Set(
  [
    "term index idx log entry entries commit committed prev previous next last current included offset",
    "leader leadership candidate voter peer node server group source target src dst id ip addr",
    "type kind rpc method event op operation action command cmd name msg message dir direction phase",
    "raft request req args heartbeat sender receiver dest",
    "seq round count num len size bytes time timestamp ts data from to for by in at is sent some",
  ].flatMap((line) => line.split(" ")),
);

/** Whether `details` has only its name, numbers, members and `RAFT_WORDS`. */
function isUnderstood(details: unknown, name: string, claim: Claim): boolean {
  const text = textOf(details, claim).replace(ENTRIES, "");
  if (text.length > LENGTH_LIMIT) return false;
  const rest = text.replaceAll(name, " ").replaceAll(/["']/g, "");
  // In `vote granted: 0`, the number denies the name.
  if (claim === "voted" && /^\W*0\b/.test(rest)) return false;
  const words = rest.replace(MEMBER, "$1").replace(FLAG, " ").replace(NUMBER, " ").match(WORD);
  return (words ?? []).every((word) => RAFT_WORDS.has(word.toLowerCase()));
}

/**
 * Returns the details as text, without an object's numeric fields, such as `shard: 3`. In a vote,
 * 0 and 1 stay, because they may be its answer.
 */
function textOf(details: unknown, claim: Claim): string {
  const value = unquoted(details);
  if (typeof value === "string") return value;
  const isPlainNumber = (field: unknown): boolean =>
    typeof field === "number" && (claim === "leads" || (field !== 0 && field !== 1));
  // `rewriteJson` limits the depth, so that `JSON.stringify` can't overflow the stack.
  const shallow = rewriteJson(value, { text: (_, text) => text });
  return JSON.stringify(shallow, (_, field: unknown) => (isPlainNumber(field) ? undefined : field));
}
