/** Entries whose terms differ in pfsd are judged by their ids. */
import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import type { Message } from "#viewer/core/protocol/index.ts";
import { RaftRules } from "../raft-rules.ts";
import { originOf } from "#tests/support/core/origins.ts";

const AFTER_FIVE = { term: 3, prevLogIndex: 5, prevLogTerm: 1, entryCount: 0 };
const EMPTY = { term: 1, commitIndex: 0, lastLogIndex: 0, lastLogTerm: 0 };

function report(
  uuid: string,
  state: string,
  term: number,
  lastLogTerm: number,
  lastLogIndex = 5,
): Message {
  const raft = { term, commitIndex: 5, lastLogIndex, lastLogTerm };
  return { type: "nodechange", action: "update", node: { uuid, state, raft } };
}

function send(source: string, target: string, term: number, id: string | undefined): Message {
  const lastEntries = id === undefined ? [] : [{ index: 5, id }];
  const payload = { term, prevLogIndex: 4, prevLogTerm: 1, entryCount: 1, lastEntries };
  return { type: "event", source, target, details: "append-entries", payload };
}

function check(kind: string, story: readonly Message[]): readonly string[] {
  const found: string[] = [];
  const rules = new RaftRules(
    ({ level, kind: rule, sentence }) => found.push(`${level} ${rule}: ${sentence}`),
    () => found.splice(0),
  );

  const messages: readonly Message[] = [
    { type: "state", nodes: [], origin: originOf(kind) },
    // An empty log shows that entries are counted from 1.
    { type: "nodechange", action: "update", node: { uuid: "b", state: "follower", raft: EMPTY } },
    ...story,
  ];
  for (const [at, message] of messages.entries()) rules.add(message, instant(at));
  rules.reset(true);

  return found;
}

/** b has entry 5 from term 1 and leads term 3, in which c and d store that index. */
function findings(kind: string, first?: string, resent?: string): readonly string[] {
  return check(kind, [
    send("a", "b", 1, first),
    report("b", "follower", 1, 1),
    report("b", "leader", 3, 1),
    { type: "event", source: "b", target: "c", details: "heartbeat", payload: AFTER_FIVE },
    report("c", "follower", 3, 3),
    report("d", "follower", 3, 3),
    send("b", "c", 3, resent),
    send("b", "d", 3, resent),
  ]);
}

it("makes one note of equal ids, even if they come after the reports", () => {
  expect(findings("pfsd", "x", "x")).toEqual([
    expect.stringMatching(/^noted relabelled-entry: .* it is the same entry.* next write/),
  ]);
});

it("says that nothing is known without ids", () => {
  expect(findings("pfsd")).toEqual([expect.stringMatching(/^noted .* no ids show whether/)]);
});

it.each([
  ["pfsd", "y"],
  ["myraft", "x"],
])("finds a replaced entry in %s, if x is resent as %s", (kind, resent) => {
  expect(findings(kind, "x", resent)).toContainEqual(
    expect.stringMatching(/^wrong replaced-entry/),
  );
});

it.each([
  ["pfsd", "x", 3, "noted relabelled-entry"],
  ["pfsd", "y", 3, "wrong replaced-entry"],
  ["pfsd", "y", 2, "wrong replaced-entry"],
  ["myraft", "x", 3, "wrong replaced-entry"],
])("%s drops the committed entry x, and stores %s in term %i: %s", (kind, id, term, verdict) => {
  const found = check(kind, [
    send("a", "b", 2, "x"),
    report("b", "follower", 2, 2),
    send("a", "b", term, id),
    report("b", "follower", term, 1, 4),
    report("b", "follower", term, term),
  ]);
  expect(new Set(found.map((line) => line.split(":")[0]))).toEqual(new Set([verdict]));
});
