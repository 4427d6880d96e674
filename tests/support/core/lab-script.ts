/** For tests: writes what a lab's tap prints, and checks it. */
import { instant } from "#viewer/core/base/index.ts";
import { type CheckReport, StreamCheck } from "#classroom/core/check/index.ts";
import { PrintedLineReader } from "#classroom/core/printed/index.ts";
import { ORIGIN_FRAME } from "#viewer/core/protocol/index.ts";

/** A line, a pause in milliseconds, or several of them. */
export type Step = object | number | readonly Step[];

type Entry = readonly [index: number, term: number];

export const TEST = { test: "Test", members: ["A", "B", "C"] };
export const FAILED = { failed: "no agreement" };

let calls = 0;

/** A request and, if given, its reply. Both come from the nodes' first instances. */
function call(from: string, to: string, kind: string, request: object, reply?: object): Step {
  calls += 1;
  const both = { call: calls, instance: 1 };
  const answer = { from: to, to: from, kind: `${kind}Reply`, ...both, ...reply };
  return [{ from, to, kind, ...both, ...request }, reply === undefined ? [] : answer];
}

/** `reply`: whether the vote is granted, or the reply's fields. */
export function asks(
  [from = "", to = ""]: string,
  term: number,
  [lastLogIndex, lastLogTerm]: Entry,
  reply?: boolean | object,
  more: object = {},
): Step {
  const answer = typeof reply === "boolean" ? { voteGranted: reply } : reply;
  const request = { term, lastLogIndex, lastLogTerm, ...more };
  return call(from, to, "RequestVote", request, answer && { term, ...answer });
}

/** `terms`: those of the new entries. */
export function appends(
  [from = "", to = ""]: string,
  term: number,
  [prevLogIndex, prevLogTerm]: Entry,
  terms: readonly number[],
  reply?: boolean | object,
  leaderCommit = 0,
): Step {
  const entries = terms.map((each) => ({ term: each }));
  const answer = typeof reply === "boolean" ? { success: reply } : reply;
  const request = { term, prevLogIndex, prevLogTerm, entries, leaderCommit };
  return call(from, to, "AppendEntries", request, answer && { term, ...answer });
}

export const applies = (node: string, applied: number, command: unknown = applied): Step => ({
  node,
  applied,
  command,
});

export const times = (count: number, each: (n: number) => Step): Step =>
  Array.from({ length: count }, (_, n) => each(n + 1));

/** The lines come 10 ms apart. */
export function checked(...steps: readonly Step[]): CheckReport {
  const check = new StreamCheck();
  const reader = new PrintedLineReader();
  let at = instant(0);
  check.addFrame({ at, wire: ORIGIN_FRAME });

  const take = (step: Step): void => {
    if (typeof step === "number") {
      at = instant(at + step);
    } else if (Array.isArray(step)) {
      for (const each of step as readonly Step[]) take(each);
    } else {
      at = instant(at + 10);
      for (const wire of reader.read(JSON.stringify(step)) ?? []) check.addFrame({ at, wire });
    }
  };

  take(steps);
  return check.finish(at);
}
