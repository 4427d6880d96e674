/** Figure 13 of the Raft paper, rule by rule. */
import { describe, expect, it } from "vitest";
import { applyWrite, membershipOf, step } from "../index.ts";
import {
  diskIn,
  heartbeat,
  install,
  leaderIn,
  receive,
  startedFrom,
  stored,
  termsIn,
  wait,
} from "#tests/support/core/paper-fixture.ts";

describe("InstallSnapshot", () => {
  const disk = diskIn(3, [1, 1, 2, 2]);
  const server = wait(startedFrom(disk), 5).node;

  it("is sent to a follower that needs compacted entries, with their last index and term", () => {
    const leader = receive(leaderIn(2, [1]), stored(2, 2, 2), stored(2, 3, 2)).node;
    const { node } = step(leader, { type: "compact", index: 2, data: "all" });
    const { messages } = receive(node, { ...stored(2, 4, 1), success: false });
    const snapshot = { index: 2, term: 2, data: "all" };
    expect(messages).toMatchObject([{ type: "install-snapshot", to: 4, term: 2, snapshot }]);
  });

  it("1: is answered with the current term, and nothing else, if its term is old", () => {
    const { node, messages } = receive(server, install(2, [9, 2]));
    expect(messages).toMatchObject([{ to: 2, term: 3, success: false }]);
    expect(node).toEqual(server);
  });

  it("2 to 4: has one chunk, which is written and answered, and restarts the timer", () => {
    const { node, write, messages } = receive(server, install(3, [9, 3]));
    expect(write?.snapshot?.data).toBe("state 9");
    expect(messages).toMatchObject([{ term: 3, success: true, index: 9 }]);
    expect(node.electionElapsed).toBe(0);
  });

  it("5: replaces an earlier snapshot, but no later one", () => {
    const early = install(3, [7, 3]);
    const late = install(3, [9, 3]);
    expect(receive(server, early, late).write?.snapshot?.index).toBe(9);
    expect(receive(server, late, early).node.log.snapshot.index).toBe(9);
  });

  it.each([0, 4])("6: keeps what follows a matching entry, at commit index %i", (commit) => {
    const { node, write, restore } = receive(
      server,
      heartbeat(3, [4, 2], commit),
      install(3, [3, 2]),
    );

    expect(applyWrite(disk, write)).toMatchObject({
      snapshot: { index: 3 },
      entries: [{ index: 4 }],
    });

    expect([node.applied, restore]).toEqual([Math.max(3, commit), undefined]);
  });

  it.each([3, 9])("7: discards the whole log if entry %i does not match", (index) => {
    const { node, write } = receive(server, install(3, [index, 3]));
    expect([termsIn(node), applyWrite(disk, write).entries]).toEqual([[], []]);
  });

  it("8: resets the state machine", () => {
    const { node, restore } = receive(server, install(3, [9, 3]));
    expect([restore?.data, node.applied, node.commitIndex]).toEqual(["state 9", 9, 9]);
  });

  it("8: brings its members, even if the follower joined after it was made", () => {
    for (const members of [membershipOf([1, 2, 6]), membershipOf([2, 3])]) {
      expect(receive(server, install(3, [9, 3], members)).node.membership).toEqual(members);
    }
  });
});
