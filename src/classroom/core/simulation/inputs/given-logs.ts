/** Logs that a cluster starts from, and the rules of Raft that they must keep. */
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import type { Disk, Term } from "../../raft/index.ts";

/** For each server, the terms of its entries from index 1 on. */
export type GivenLogs = readonly (readonly Term[])[];

export const GIVEN_LIMITS = { entries: 50, term: 999, name: 16, text: 20_000 } as const;

/** How many characters of the user's text an error message or a note quotes. */
export const QUOTED_LETTERS = 24;

export function termOf(word: string): Result<Term, string> {
  const term = /^\d+$/.test(word) ? Number(word) : 0;
  if (term >= 1 && term <= GIVEN_LIMITS.term) return ok(term);
  return fail(`"${word.slice(0, QUOTED_LETTERS)}" is not a term from 1 to ${GIVEN_LIMITS.term}.`);
}

/** A name such as "a", "leader" or "2" would read as a word or a number, so it is quoted. */
export function nameInSentence(name: string): string {
  return /^(?:\p{Ll}+(?: \p{Ll}+)*|\p{L}|\d+)$/u.test(name) ? `“${name}”` : name;
}

/**
 * Describes the first rule of Raft that the logs break. Even logs that pass may be impossible to
 * reach in a real run.
 */
export function brokenRuleIn(logs: GivenLogs, names: readonly string[]): string | undefined {
  const name = (server: number): string => nameInSentence(names[server] ?? `Server ${server + 1}`);
  for (const [server, log] of logs.entries()) {
    const at = log.findIndex((term, place) => term < (log[place - 1] ?? 0));
    if (at === -1) continue;
    return (
      `${name(server)} has term ${log[at]} at entry ${at + 1}, after term ${log[at - 1]}. ` +
      "The terms in a log never go down."
    );
  }

  for (const rule of [logMatching, oneLeaderPerTerm]) {
    for (const [second, other] of logs.entries()) {
      for (const [first, one] of logs.slice(0, second).entries()) {
        const breach = rule(one, other);
        if (breach !== undefined) return `${name(first)} and ${name(second)} ${breach}`;
      }
    }
  }

  return undefined;
}

function logMatching(one: readonly Term[], other: readonly Term[]): string | undefined {
  const differs = one.findIndex((term, at) => term !== other[at]);
  const shared = one.findIndex((term, at) => at > differs && term === other[at]);
  if (differs === -1 || shared === -1) return undefined;
  return (
    `both have entry ${shared + 1} of term ${one[shared]}, but differ at entry ${differs + 1}. ` +
    "Logs that share an entry must agree up to it (Log Matching)."
  );
}

function oneLeaderPerTerm(one: readonly Term[], other: readonly Term[]): string | undefined {
  const term = one.find((each) => ![-1, one.indexOf(each)].includes(other.indexOf(each)));
  if (term === undefined) return undefined;
  return (
    `begin term ${term} at different entries, ${one.indexOf(term) + 1} and ` +
    `${other.indexOf(term) + 1}. A term has one leader, which only appends to its log ` +
    "(Election Safety and Leader Append-Only)."
  );
}

export function highestTermIn(logs: GivenLogs): Term {
  return Math.max(0, ...logs.flat());
}

/**
 * Puts a server's given log on its empty disk. The server starts in the highest term of any log,
 * with nothing committed.
 */
export function withGivenLog(empty: Disk, logs: GivenLogs, server: number): Disk {
  const data = { type: "normal", value: "" } as const;
  const entries = logs[server]?.map((term, at) => ({ index: at + 1, term, data }));
  return entries === undefined ? empty : { ...empty, term: highestTermIn(logs), entries };
}
