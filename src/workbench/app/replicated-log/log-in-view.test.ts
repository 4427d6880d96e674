/** The log of a daemon that knows its own entries, and only an index of each peer. */
import { expect, it } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { type RaftFacts, encode } from "#viewer/core/protocol/index.ts";
import { logInView } from "./log-in-view.ts";

const LOG = { term: 2, lastLogIndex: 3, lastLogTerm: 2, commitIndex: 2, logTerms: "1:2" };
const MATCHED = [{ matchIndex: 2 }, { matchIndex: 1 }];

/** The rows after the daemon has had these roles. A cell is the first letter of its state. */
function rowsAfter(roles: readonly string[], ...facts: readonly RaftFacts[]) {
  const { advance, store } = fakePage();
  for (const [second, role] of roles.entries()) {
    const nodes = facts.map((raft, n) => ({ uuid: `n${n}`, state: n ? "follower" : role, raft }));
    advance(1_000 * second, encode({ type: "state", nodes }));
  }

  const picture = logInView(store.getState());
  if (picture?.type === "bars") return picture.rows.map(({ progress }) => progress);

  return picture?.rows.map(
    ({ cells, behind }) => behind ?? cells.map(({ state }) => state[0]).join(""),
  );
}

it("draws a peer's entries up to its index, and leaves the rest unseen", () => {
  const rows = ["ccoaaa", "ccuuuu", "cuuuuu"];
  expect(rowsAfter(["leader"], LOG, ...MATCHED)).toEqual(rows);
  expect(rowsAfter(["leader"], LOG, { commitIndex: 2 }, { commitIndex: 1 })).toEqual(rows);
});

it("says how far a peer is behind, if its entries are out of view", () => {
  const rows = rowsAfter(["leader"], { ...LOG, lastLogIndex: 33, commitIndex: 32 }, ...MATCHED);
  expect(rows?.slice(1)).toEqual(["30 behind", "31 behind"]);
});

it("doesn't use the match indexes of an earlier leadership", () => {
  const rows = ["coaaaa", "uuuuuu", "uuuuuu"];
  expect(rowsAfter(["leader", "follower"], LOG, ...MATCHED)).toEqual(rows);
  expect(rowsAfter(["leader", "follower", "leader"], LOG, ...MATCHED)).toEqual(rows);
});

it("calls a bar up to date only while a majority's indexes are known", () => {
  const own = { lastLogIndex: 3, commitIndex: 2 };
  expect(rowsAfter(["leader"], own, ...MATCHED)).toEqual(["up to date", "up to date", "1 behind"]);
  expect(rowsAfter(["leader", "follower"], own, ...MATCHED)).toEqual(["at index 3"]);
});

it.each<[string, RaftFacts, readonly string[]]>([
  ["cells", LOG, ["committed", "open", "commit"]],
  [
    "cells without a commit index",
    { term: 2, lastLogIndex: 3, lastLogTerm: 2, logTerms: "1:2" },
    ["stored"],
  ],
  ["bars by last index", { lastLogIndex: 3, commitIndex: 2 }, ["bar", "open", "missing", "commit"]],
  ["bars by commit index", { commitIndex: 2 }, ["bar", "missing", "commit"]],
])("the legend of %s has the signs that can be drawn", (_, raft, legend) => {
  const { advance, store } = fakePage();
  const nodes = ["leader", "follower"].map((state) => ({ uuid: state, state, raft }));
  advance(0, encode({ type: "state", nodes }));
  expect(logInView(store.getState())?.legend).toEqual(legend);
});
