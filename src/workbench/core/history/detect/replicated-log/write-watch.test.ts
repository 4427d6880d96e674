/** Following one entry: which copy makes the majority, and who commits a rival entry. */
import { expect, it } from "vitest";
import { watchLog } from "#tests/support/app/watched-log.ts";
import { instant } from "#viewer/core/base/index.ts";

function leader(uuid: string, term: number, lastLogIndex: number, commitIndex: number): object {
  return { uuid, state: "leader", raft: { term, lastLogIndex, lastLogTerm: term, commitIndex } };
}

it("names the leader that committed the rival entry", () => {
  const { inbox, history } = watchLog();
  const followers = ["b", "c"].map((uuid) => ({ ...leader(uuid, 1, 1, 1), state: "follower" }));

  const frames = [
    { type: "state", data: { nodes: [leader("a", 1, 1, 1), ...followers] } },
    { type: "nodechange", data: { action: "update", node: leader("b", 2, 2, 2) } },
    { type: "nodechange", data: { action: "update", node: leader("a", 1, 2, 1) } },
  ];
  for (const [second, frame] of frames.entries()) {
    inbox.onFrame({ at: instant(second * 1_000), wire: JSON.stringify(frame) });
  }

  expect(history.write({ index: 2, term: 1 })?.lost).toMatchObject({
    member: "b",
    to: { index: 2, term: 2 },
  });
});

/** a appends entry 2, and the others store it in this order. Returns who made the majority. */
function majorityAmong(others: Record<string, string>): string | undefined {
  const { send, history } = watchLog();
  const members = Object.entries({ a: "leader", ...others });
  const raft = { term: 1, lastLogIndex: 1, lastLogTerm: 1, commitIndex: 1 };
  send(0, { type: "state", nodes: members.map(([uuid, state]) => ({ uuid, state, raft })) });
  for (const [uuid, state] of members) {
    const node = { uuid, state, raft: { ...raft, lastLogIndex: 2 } };
    send(100, { type: "nodechange", action: "update", node });
  }
  return history.write({ index: 2, term: 1 })?.majority?.member;
}

it("needs two copies of three, and three of four", () => {
  expect(majorityAmong({ b: "follower", c: "follower" })).toBe("b");
  expect(majorityAmong({ b: "follower", c: "follower", d: "follower" })).toBe("c");
});

it("counts a learner neither as a copy nor as a voter", () => {
  const learner = "follower|learner";
  expect(majorityAmong({ b: learner, c: learner, d: "follower", e: "follower" })).toBe("d");
});

it("counts all voters of the first state for an entry that is older than the stream", () => {
  const { send, history } = watchLog();
  const raft = { term: 1, lastLogIndex: 1, lastLogTerm: 1, commitIndex: 0 };
  const members = Object.entries({ a: "leader", b: "follower", c: "follower", d: "learner" });
  send(0, { type: "state", nodes: members.map(([uuid, state]) => ({ uuid, state, raft })) });
  send(100, { type: "nodechange", action: "add", node: { uuid: "e", state: "follower", raft } });
  expect(history.write({ index: 1, term: 1 })?.voters).toEqual(["a", "b", "c"]);
});
