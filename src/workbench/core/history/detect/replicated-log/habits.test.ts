/** The rebuilt logs and `pfsd`'s habits, on written messages. */
import { expect, it } from "vitest";
import { watchLog } from "#tests/support/app/watched-log.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { Message, RaftFacts } from "#viewer/core/protocol/index.ts";
import { cellAt } from "../../../stream/replicated-log/index.ts";
import { originOf } from "#tests/support/core/origins.ts";

const AT_NINE = { term: 2, commitIndex: 9, lastApplied: 9, lastLogIndex: 9, lastLogTerm: 2 };

function watch(kind: string, raft: RaftFacts = AT_NINE) {
  const { send, history } = watchLog();
  const nodes = ["a", "b"].map((uuid) => ({
    uuid,
    state: uuid === "a" ? "leader" : "follower",
    raft,
  }));

  send(1, { type: "state", nodes, origin: originOf(kind) });
  const stateOf = (index: number, at: number): string | undefined => {
    const { members, committed } = history.logsAt(instant(at));
    const log = members.get("b");
    return log && cellAt(log, index, committed).state;
  };

  return { send, history, stateOf };
}

function call(id: string, prevLogIndex: number, entryCount: number, reply: object): Message[] {
  const details = entryCount > 0 ? "append-entries" : "heartbeat";
  const payload = { term: 2, prevLogIndex, prevLogTerm: 2, entryCount, leaderCommit: 9 };
  const answer = { id: `${id}-reply`, details: `${details}-reply`, payload: { term: 2, ...reply } };
  return [
    { type: "event", source: "a", target: "b", id, details, payload },
    { type: "event", source: "b", target: "a", ...answer },
  ];
}

it.each([
  ["pfsd", "committed"],
  ["myraft", "stored"],
])("after a restart of all, an applied entry of %s is %s", (kind, state) => {
  expect(watch(kind, { ...AT_NINE, commitIndex: 0 }).stateOf(9, 2)).toBe(state);
});

it("believes no success after one was withdrawn, until a call builds on the entry", () => {
  const { send, stateOf } = watch("pfsd");
  send(100, ...call("1", 9, 1, { success: true }));
  expect(stateOf(10, 100)).toBe("stored");
  send(200, ...call("2", 10, 0, { success: false, nextIndex: 10 }));
  expect(stateOf(10, 200)).toBe("absent");
  send(300, ...call("3", 9, 1, { success: true }));
  expect(stateOf(10, 300)).toBe("absent");
  send(400, ...call("4", 10, 0, { success: true }));
  expect(stateOf(10, 400)).toBe("stored");
});

it("concludes nothing from the log of a member that is down after a gap, until it reports again", () => {
  const { send, stateOf } = watch("myraft");
  const abridged = { kind: "myraft", abridged: true } as const;
  const leader = { uuid: "a", state: "leader", raft: AT_NINE };

  send(50, {
    type: "state",
    nodes: [leader, { uuid: "b", state: "follower", raft: AT_NINE }],
    origin: abridged,
  });

  send(100, {
    type: "state",
    nodes: [leader, { uuid: "b", state: "inactive" }],
    origin: { kind: "myraft" },
  });

  expect(stateOf(9, 100)).toBeUndefined();
  send(200, {
    type: "nodechange",
    action: "update",
    node: { uuid: "b", state: "follower", raft: AT_NINE },
  });

  expect(stateOf(9, 200)).toBe("committed");
});

it("still draws the last known log of a member that died in a gap, with an open end", () => {
  const { send, history } = watch("pfsd");
  const nodes = [
    { uuid: "a", state: "inactive" },
    { uuid: "b", state: "follower", raft: AT_NINE },
  ];

  send(50, { type: "state", nodes, origin: { kind: "pfsd", abridged: true } });
  send(100, { type: "state", nodes, origin: { kind: "pfsd" } });
  const view = history.viewAt(instant(100));

  expect(view.type === "cells" && view.members.get("a")).toMatchObject({
    lastIndex: 9,
    isOld: true,
    isPartial: true,
  });
});

it("trusts a simulation's word on a crashed member's log, also after a gap", () => {
  const { send, stateOf } = watch("simulation");
  const nodes = [
    { uuid: "a", state: "leader", raft: AT_NINE },
    { uuid: "b", state: "inactive", raft: AT_NINE },
  ];
  send(50, {
    type: "state",
    nodes,
    origin: { madeBy: "simulation", kind: "simulation", abridged: true },
  });
  send(100, { type: "state", nodes, origin: { madeBy: "simulation", kind: "simulation" } });
  expect(stateOf(9, 100)).toBe("committed");
});

it("draws no bar for a member that is down after a gap", () => {
  const { send, history } = watchLog();
  // Without terms of entries, the logs are drawn as bars.
  const a = { uuid: "a", state: "leader", raft: { term: 2, commitIndex: 7 } };
  const b = { ...a, uuid: "b", state: "follower" };

  const barsAt = (at: number) => {
    const view = history.viewAt(instant(at));
    return view.type === "bars" ? view.bars.map(({ uuid }) => uuid) : view.type;
  };

  send(1, { type: "state", nodes: [a, b], origin: { kind: "myraft", abridged: true } });
  expect(barsAt(1)).toEqual(["a", "b"]);

  const nodes = [
    { ...a, raft: { term: 2, commitIndex: 58 } },
    { uuid: "b", state: "inactive" },
  ];

  send(5_000, { type: "state", nodes, origin: { kind: "myraft" } });
  expect(barsAt(5_000)).toEqual(["a"]);
});

it.each([
  ["pfsd", "x", undefined],
  ["pfsd", "y", ["10 2"]],
  ["myraft", "y", undefined],
])("notices if %s sends an entry with the id x, and then with %s", (kind, second, contested) => {
  const { send, history } = watch(kind);
  for (const [n, id] of ["x", second].entries()) {
    const payload = { term: 2, prevLogIndex: 9, prevLogTerm: 2, entries: [{ term: 2, id }] };
    send(100 + n, { type: "event", source: "a", target: "b", details: "append-entries", payload });
  }
  expect(history.logsAt(instant(200)).contested).toEqual(contested);
});
