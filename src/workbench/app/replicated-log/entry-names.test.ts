/** The names of entries, from a source's fields to the cells and the caption. */
import { expect, it } from "vitest";
import { watchLog } from "#tests/support/app/watched-log.ts";
import { instant } from "#viewer/core/base/index.ts";
import { snapshotOf } from "#viewer/core/cluster/index.ts";
import type { Message, RaftFacts } from "#viewer/core/protocol/index.ts";
import { nameText } from "#workbench/core/stream/replicated-log/index.ts";
import { cellsPicture } from "./cells-picture.ts";
import { originOf } from "#tests/support/core/origins.ts";

/** a leads term 2. Both logs have one entry, of term 1. */
function watch(kind = "mine", facts: RaftFacts = {}) {
  const watched = watchLog();
  const raft = { term: 2, commitIndex: 1, lastLogIndex: 1, lastLogTerm: 1 };
  const nodes = [
    { uuid: "a", state: "leader", raft: { ...raft, ...facts } },
    { uuid: "b", state: "follower", raft },
  ];
  watched.send(0, { type: "state", nodes, origin: originOf(kind) });
  return watched;
}

function append(prevLogIndex: number, ...fields: readonly object[]): Message {
  const entries = fields.map((each) => ({ term: 2, ...each }));
  const payload = { term: 2, prevLogIndex, prevLogTerm: prevLogIndex > 1 ? 2 : 1, entries };
  return { type: "event", source: "a", target: "b", details: "append-entries", payload };
}

function shown({ inbox, history }: ReturnType<typeof watchLog>, at = 1_000) {
  const context = {
    cluster: inbox.journal.streamState.cluster,
    partition: undefined,
    isLastKnown: false,
  };
  const { rows, caption } = cellsPicture(history.logsAt(instant(at)), context);
  const names = rows[0]?.cells.flatMap(({ name }) => name ?? []);
  return { names, caption: `${caption?.lead} ${caption?.rest}` };
}

it.each<[object, readonly string[]]>([
  [{ kind: "write", label: "x = 1" }, ["x = 1"]],
  [{ label: "add c" }, ["add c"]],
  [{ kind: "members", label: " " }, ["config"]],
  [{ kind: "other" }, []],
  [{ kind: 3, label: {} }, []],
  [{ value: "" }, []],
  [{ label: "a\u202Eb" }, ["a\uFFFDb"]],
  [{ label: "x ".repeat(50_000) }, [`${"x ".repeat(32)}…`]],
])("shows only what the source says: case %#", (entry, names) => {
  const watched = watch();
  watched.send(10, append(1, entry));
  expect(shown(watched).names).toEqual(names);
});

it("reads the recordings of older simulations", () => {
  const watched = watch("simulation");
  watched.send(10, append(1, { value: "" }, { value: "1.1 x=1" }, { change: {} }));
  expect(shown(watched).names).toEqual(["no-op", "H", "config"]);
});

it("explains a no-op while it is the newest entry, if it opens its term", () => {
  const watched = watch();
  watched.send(10, append(1, { kind: "no-op" }));
  watched.send(20, append(2, { kind: "no-op" }));
  expect(shown(watched, 5).names).toEqual([]);
  expect(shown(watched, 10).caption).toBe("Entry 2 is a’s no-op. A new leader adds one.");
  expect(shown(watched, 20).caption).toMatch(/^Entry 3 is on one of two/);
});

it("forgets the names of a past that was rewound", () => {
  const watched = watch();
  watched.send(10, append(1, { label: "x = 1" }));
  expect(shown(watched).names).toEqual(["x = 1"]);
  watched.inbox.onCut(instant(5));
  watched.send(5, snapshotOf(watched.inbox.journal.streamState.known));
  watched.send(10, append(1, {}));
  expect(shown(watched).names).toEqual([]);
});

it("names entries for a late viewer, and for a recording that begins later still", () => {
  const lastEntries = [
    { index: 1, term: 1, label: "x = 1" },
    { index: 1, term: 2, label: "another entry" },
  ];
  const first = watch("mine", { lastEntries });
  const second = watchLog();
  second.send(0, snapshotOf(first.inbox.journal.streamState.known));
  expect([first, second].map((each) => shown(each).names)).toEqual([["x = 1"], ["x = 1"]]);
});

it("keeps a limited number of names, and the newest while an old entry is sent again", () => {
  const watched = watch();
  for (let index = 1; index <= 400; index += 1) {
    watched.send(1, append(index, { label: `${index}` }));
  }
  for (let index = 1; index <= 300; index += 1) {
    watched.send(2, append(index, { label: `${index}` }));
  }
  expect(watched.history.logsAt(instant(2)).names?.size).toBeLessThan(256);
  expect(shown(watched).names?.at(-1)).toBe("400");
});

/** b holds a's writes up to `last`, and both know them to be committed. */
function commitWrites(watched: ReturnType<typeof watchLog>, first: number, last: number, term = 2) {
  for (let index = first; index <= last; index += 1) {
    const lastEntries = [{ index, term, kind: "write" }];
    const raft = { term, commitIndex: index, lastLogIndex: index, lastLogTerm: term, lastEntries };
    for (const [uuid, state] of Object.entries({ a: "leader", b: "follower" })) {
      const node = { uuid, state, raft };
      watched.send(index * 5_000, { type: "nodechange", action: "update", node });
    }
  }
}

function nameAt({ history }: ReturnType<typeof watchLog>, index: number, term: number, at: number) {
  return nameText(history.logsAt(instant(at * 5_000)), { index, term });
}

it("numbers a write whose letter is in view, and keeps both names", () => {
  const watched = watch();
  commitWrites(watched, 2, 3);
  commitWrites(watched, 4, 4, 21);
  expect(shown(watched, 20_000).names).toEqual(["G", "H", "H2"]);
  expect(watched.history.write({ index: 4, term: 21 })?.ordinal).toBe(2);
  expect(shown(watched, 15_000).names).toEqual(["G", "H"]);
});

it("uses a letter again once its write is out of view", () => {
  const watched = watch();
  commitWrites(watched, 2, 50);
  expect([2, 26, 50].map((index) => nameAt(watched, index, 2, 50))).toEqual(["G", "G", "G"]);
});

it(
  "keeps the letters of a lost write and its rival, wherever reading begins",
  { tags: "long" },
  () => {
    const watched = watch();
    watched.send(10, append(1, { kind: "write" }));
    commitWrites(watched, 2, 30, 3);
    const names = [nameAt(watched, 2, 2, 30), ...[2, 21, 26].map((n) => nameAt(watched, n, 3, 30))];
    expect(names).toEqual(["G", "M", "G2", "M2"]);

    for (let index = 120; index <= 2_010; index += 90) {
      commitWrites(watched, index - 89, index, 3);
      watched.history.logsAt(instant(index * 5_000));
    }
    const live = nameAt(watched, 1_989, 3, 2_010);
    for (const at of [3, 2, 1]) watched.history.logsAt(instant(at * 5_000));
    expect([live, nameAt(watched, 1_989, 3, 2_010)]).toEqual(["G2", "G2"]);
  },
);
