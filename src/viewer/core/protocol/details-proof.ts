/**
 * The second step in reading an event's `details`: decides what its name proves. A name proves a
 * role only if all the rest is understood. This file lists what is understood, and not what is
 * suspect, so that a word which nobody thought of costs a meaning and never gives one. Votes are
 * read more generously: a refusal may give any reason, and a grant may have any field that doesn't
 * deny it. `details-proof.test.ts` has examples.
 */
import { rewriteJson } from "../base/index.ts";
import { unquoted } from "./details-kind.ts";
import { UNREAD, isLeaderKind, knownKindOf } from "./kinds.ts";
import { electionKindOf, isVoteGranted, preVoteKindOf } from "./votes.ts";

/** What a name would prove: that its sender leads, that it stands, or how it has voted. */
type Claim = "leads" | "stands" | "voted";

/**
 * Returns the event's kind: its name, marked as `UNREAD` if that must not count as evidence.
 * `members` are the uuids or names of the event's source and target.
 */
export function provenKind(
  name: string,
  details: unknown,
  members: readonly string[] = [],
): string {
  return findUnreadPart(name, details, members) === undefined ? name : name + UNREAD;
}

/** Returns the first field or word that costs the name its meaning, if there is one. */
export function findUnreadPart(
  name: string,
  details: unknown,
  members: readonly string[],
): string | undefined {
  const claim = claimOf(name);
  if (claim === undefined) return undefined;

  const text = textOf(details, claim).replace(ENTRIES, "");
  if (text.length > LENGTH_LIMIT) return TOO_LONG;
  const rest = text.replaceAll(name, " ");
  return claim === "voted"
    ? findUnreadInVote(name, rest, members)
    : findUnknownWord(withoutQuotesAndFlags(rest), members);
}

function findUnreadInVote(
  name: string,
  text: string,
  members: readonly string[],
): string | undefined {
  // A quoted value is one word, so that it ends where its field does.
  const joined = text.replace(/"[^"]*"/g, (value) => value.replaceAll(" ", "_"));
  const isRefusal = isVoteGranted({ details: name }) === false;
  // A member's name denies nothing, even if it is `droplet-2` or `denis`.
  const whole = withoutOwnRoles(withoutQuotesAndFlags(joined)).replace(MEMBER_IN_VOTE, "$1_");
  const rest = isRefusal ? whole : whole.replace(NO_FAILURE, " ");

  const denial = DENIAL.exec(rest) ?? (isRefusal ? null : FAILURE.exec(rest));
  if (denial !== null) return partAround(rest, denial.index + denial[0].length - 1);
  return isRefusal ? undefined : findUnknownWord(rest.replace(FIELD, " "), members);
}

/** Whether the details complain, as `connection refused` and `timeout` do. */
export function namesFailure(details: string): boolean {
  return FAILING_WORD.test(details.slice(0, LENGTH_LIMIT).replace(NO_FAILURE, " "));
}

function withoutQuotesAndFlags(text: string): string {
  return text.replaceAll(/["']/g, "").replace(FLAG, " ");
}

/** `is_leader=false` only describes the voter, but `voted_for_candidate=false` may be its answer. */
function withoutOwnRoles(text: string): string {
  return text.replace(DENIED_ROLE, (field, name: string) =>
    findUnknownWord(name, []) === undefined ? " " : field,
  );
}

/** Other replies claim nothing. They must keep their names, or their senders would seem silent. */
function claimOf(name: string): Claim | undefined {
  if (isVoteGranted({ details: name }) !== undefined) return "voted";
  if ((electionKindOf(name) ?? preVoteKindOf(name)) === "request") return "stands";
  return isLeaderKind(knownKindOf(name) ?? "") ? "leads" : undefined;
}

/** Longer details are not understood, which bounds the time for each pattern. */
const LENGTH_LIMIT = 1_024;
/** Stands for the unread part of such details. No field or word has spaces. */
export const TOO_LONG = "too long";
/** Matches a list of entries, whose contents are the application's. */
const ENTRIES = /entries["']? ?[=:] ?\[(?:.*\])?/is;
const BEFORE_MEMBER = String.raw`(\b(?:from|to|for|by) |(?:from|to|leader|candidate|voter|peer|node|source|target|sender|receiver|src|de?st|addr|id)[=:] ?)`;
/** Matches a member's name, as in `to beta`, `to raft@beta` or `leaderId=beta`. */
const MEMBER = new RegExp(String.raw`${BEFORE_MEMBER}[\w.@-]+`, "gi");
/** Like `MEMBER`, but spares the answer in `valid=false` and the field in `peer= error=EOF`. */
const MEMBER_IN_VOTE = new RegExp(
  String.raw`${BEFORE_MEMBER}(?<!valid[=:] ?)(?!(?:false|no)(?![\w.@-]))[\w.@-]+(?![\w.@=-])`,
  "gi",
);
/** Matches a field that denies a role, and captures its name. `for candidate: no` is an answer. */
const DENIED_ROLE =
  /(?<!\b(?:for|to) )\b(\w*(?:leader|candidate|voter|peer))[=:] ?(?:false|no(?! [a-z]+\b(?![=:])))(?![\w.@-])/gi;
/** Matches the flags of a request. Any other `true` or `false` may be an answer. */
const FLAG = /(?:pre.?vote|transfer|done)[=:] ?(?:true|false)|(?:reply|response)[=:] ?false/gi;
/** Matches a number or an id, also after a letter as in `t=3`, and the value of an empty field. */
const NUMBER = /\b(?:[a-z][=:#])?[a-z]*\d[a-z\d]*|(?<=\w[=:] ?)(?:none|null)\b/gi;
/** Matches a word, a part of `prevLogIndex`, or a sign such as a tick. */
const WORD = /\p{Lu}+(?!\p{Ll})|[\p{L}\p{So}]\p{Ll}*/gu;
export const RAFT_WORDS: ReadonlySet<string> = new Set(
  [
    "term index idx log entry entries commit committed prev previous next last current included offset",
    "leader leadership candidate voter peer node server group source target src dst id ip addr",
    "type kind rpc method event op operation action command cmd name msg message dir direction phase",
    "raft request req args heartbeat sender receiver dest",
    "seq round count num len size bytes time timestamp ts data from to for by in at is sent some",
  ].flatMap((line) => line.split(" ")),
);

/** Matches what denies a vote's name, as in `vote granted: 0` or `value=false`. */
const DENIAL =
  /^\W*0\b|(?:^\W*|[=:] ?)(?:false|no(?! [a-z]+\b(?![=:])))\b|(?:value|\bvalid|granted|ok|success)[=:] ?0\b/i;
const FAILS =
  "(?:den[iy]|reject|refus|fail|err|lost|drop|ignor|stale|time[d_-]*out|unreach|undeliver|abstain)";
const FAILING_WORD = new RegExp(String.raw`\b${FAILS}`, "i");
/** Matches a field that takes a grant back, as `result=denied` and `error=EOF` do. */
const FAILURE = new RegExp(
  String.raw`[=:] ?(?:[a-z]+[_-])*(?:${FAILS}|not(?![a-z]))|\b(?:is_?)?${FAILS}[a-z]*[=:] ?[\w<]`,
  "i",
);
/** Matches a field that says that nothing failed, as `reject=false` and `err=<nil>` do. */
const NO_FAILURE = new RegExp(
  String.raw`\b(?:is_?)?${FAILS}[a-z]*[=:] ?(?:<nil>|(?:false|0|none|nil|null)\b)`,
  "gi",
);
const FIELD = /\w+[=:] ?[\w.@/-]*/g;
/** Matches a field with its value, or else a word. */
const PART = /(\w+)[=:] ?[\w.@/-]*|[^\s,;()[\]{}]+/g;

/** Returns the first part of a text that has more than numbers, members and `RAFT_WORDS`. */
function findUnknownWord(text: string, members: readonly string[]): string | undefined {
  const rest = text.replace(MEMBER, "$1").replace(NUMBER, " ");
  let ofMembers: ReadonlySet<string> | undefined;
  for (const { 0: word, index } of rest.matchAll(WORD)) {
    if (RAFT_WORDS.has(word.toLowerCase())) continue;
    ofMembers ??= new Set(members.join(" ").match(WORD));
    if (!ofMembers.has(word)) return partAround(rest, index);
  }
  return undefined;
}

/** Returns the name of the field that has this position in a text, or else the word there. */
function partAround(text: string, position: number): string {
  for (const { 0: part, 1: field, index } of text.matchAll(PART)) {
    if (position < index + part.length) return field ?? part;
  }
  return text.trim();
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
