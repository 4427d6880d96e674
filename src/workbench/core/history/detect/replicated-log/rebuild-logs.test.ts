/** The rules by which logs are rebuilt, on the example at the top of `rebuild-logs.ts`. */
import { expect, it } from "vitest";
import { watchLog } from "#tests/support/app/watched-log.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { Message } from "#viewer/core/protocol/index.ts";

function report(uuid: string, state: string, term: number, last: number, commitIndex = 5): Message {
  const raft = { term, lastLogIndex: last, lastLogTerm: term, commitIndex };
  return { type: "nodechange", action: "update", node: { uuid, state, raft } };
}

/** a has appended entries 6 and 7 in term 1, and nobody else has them. */
function afterTwoWrites() {
  const { send, history } = watchLog();
  send(0, report("a", "leader", 1, 5), report("b", "follower", 1, 5));
  send(100, report("a", "leader", 1, 7));
  const logOfA = () => history.logsAt(instant(9_000)).members.get("a");
  return { send, history, logOfA };
}

/** b leads term 2, and sends a its own entry 6. */
function rivalEntry(success: boolean): Message[] {
  const entries = [{ index: 6, term: 2 }];
  const payload = { term: 2, prevLogIndex: 5, prevLogTerm: 1, entries, leaderCommit: 5 };
  const reply = { id: "1-reply", details: "append-entries-reply", payload: { term: 2, success } };
  return [
    report("b", "leader", 2, 6),
    { type: "event", source: "b", target: "a", id: "1", details: "append-entries", payload },
    { type: "event", source: "a", target: "b", ...reply },
  ];
}

it("gives an entry between two of one term that term, and leaves earlier ones unknown", () => {
  expect(afterTwoWrites().logOfA()?.runs).toEqual([{ first: 5, last: 7, term: 1 }]);
});

it("overwrites a conflicting entry and all after it, when the member accepts a call", () => {
  const { send, logOfA } = afterTwoWrites();
  send(200, ...rivalEntry(true));
  expect(logOfA()).toMatchObject({ lastIndex: 6, overwritten: [{ first: 6, last: 7, term: 1 }] });
});

it("changes nothing when the member refuses the call", () => {
  const { send, logOfA } = afterTwoWrites();
  send(200, ...rivalEntry(false));
  expect(logOfA()).toMatchObject({ lastIndex: 7, overwritten: [] });
});

it("calls an overwritten entry lost only once its rival is committed", () => {
  const { send, history } = afterTwoWrites();
  send(200, ...rivalEntry(true));
  expect(history.lastLostWrite()).toBeUndefined();
  send(300, report("b", "leader", 2, 6, 6));
  expect(history.lastLostWrite()).toMatchObject({ index: 6, last: 7, term: 1 });
});

it("makes uncommitted entries unknown if a newer leader may have replaced them unseen", () => {
  const { send, logOfA } = afterTwoWrites();
  send(200, report("a", "follower", 2, 9));
  expect(logOfA()?.runs).toEqual([
    { first: 5, last: 5, term: 1 },
    { first: 9, last: 9, term: 2 },
  ]);
});

it("keeps the time of a lost write when a later entry of that member is overwritten", () => {
  const { send, history } = afterTwoWrites();
  send(200, ...rivalEntry(true), report("b", "leader", 2, 6, 6));
  send(60_000, report("a", "follower", 2, 8, 7));
  send(70_000, report("a", "follower", 3, 8, 7));
  expect(history.lastLostWrite()).toMatchObject({ index: 6, term: 1, at: 200 });
  send(71_000, report("a", "follower", 3, 8, 8));
  expect(history.lastLostWrite()).toMatchObject({ index: 8, term: 2, at: 70_000 });
});

it.each([
  [7, 400],
  [3, undefined],
])(
  "ends a snapshot without its last part by the member's snapshotIndex %i",
  (snapshotIndex, end) => {
    const { send, history } = afterTwoWrites();
    const call = { type: "event", source: "a", target: "b" } as const;
    const part = { term: 1, lastIncludedIndex: 7, done: false };
    const next = { term: 1, prevLogIndex: 7, prevLogTerm: 1, entryCount: 1, leaderCommit: 7 };
    const raft = { term: 1, lastLogIndex: 8, lastLogTerm: 1, snapshotIndex };
    send(200, { ...call, details: "install-snapshot", payload: part });
    send(300, { ...call, details: "append-entries", payload: next });
    send(400, { type: "nodechange", action: "update", node: { uuid: "b", raft } });
    expect(history.logsAt(instant(9_000)).members.get("b")?.sentSnapshot?.installedAt).toBe(end);
  },
);

const RESENT: Message = {
  type: "event",
  source: "a",
  target: "b",
  details: "append-entries",
  payload: { term: 1, prevLogIndex: 5, prevLogTerm: 1, entryCount: 2, leaderCommit: 5 },
};

it.each([
  ["its leader was seen to wait", [RESENT], 1, 6],
  ["the next leader was seen to wait", [report("a", "leader", 2, 8)], 2, 6],
  ["nothing was reported meanwhile", [], 1, undefined],
  ["the leader that committed it was out of sight", [RESENT], 2, undefined],
])("knows whether a commit was late if %s", (_, meanwhile, term, index) => {
  const { send, history } = afterTwoWrites();
  const last = 6 + term;
  const logTerms = term === 1 ? "1:1" : "1:1 8:2";
  const raft = { term, lastLogIndex: last, lastLogTerm: term, commitIndex: last, logTerms };
  send(4_000, ...meanwhile);
  send(4_100, { type: "nodechange", action: "update", node: { uuid: "b", raft } });
  expect(history.lastLateCommit(instant(4_050))).toBeUndefined();
  expect(history.lastLateCommit(instant(4_100))?.index).toBe(index);
});
