/** Figure 2 of the Raft paper, rule by rule: the state, AppendEntries and RequestVote. */
import { describe, expect, it } from "vitest";
import { applyWrite, step } from "../index.ts";
import { loneNode } from "#tests/support/core/network-fixture.ts";
import {
  FIVE,
  append,
  candidateIn,
  diskIn,
  followerIn,
  heartbeat,
  install,
  leaderIn,
  receive,
  requestVote,
  startedFrom,
  stored,
  termsIn,
  vote,
  wait,
} from "#tests/support/core/paper-fixture.ts";

describe("the state", () => {
  it("starts in term 0, without a vote, a log or a commit", () => {
    expect(loneNode(1, FIVE.voters)).toMatchObject({
      role: "follower",
      term: 0,
      vote: 0,
      log: { entries: [] },
      commitIndex: 0,
      applied: 0,
    });
  });

  it.each([
    ["currentTerm", heartbeat(2, [0, 0]), { term: 2 }],
    ["votedFor", requestVote(1, [0, 0]), { vote: 2 }],
    ["the log", append(1, [0, 0], [1]), { log: { entries: [{ index: 1, term: 1 }] } }],
  ])("has %s in the write that precedes the reply", (_, request, kept) => {
    const { write, messages } = receive(followerIn(1), request);
    expect(messages).toHaveLength(1);
    expect(startedFrom(applyWrite(diskIn(1), write))).toMatchObject(kept);
  });

  it("loses commitIndex and lastApplied in a crash", () => {
    const { node, write } = receive(followerIn(1), append(1, [0, 0], [1], 1));
    expect(node).toMatchObject({ commitIndex: 1, applied: 1 });
    expect(startedFrom(applyWrite(diskIn(1), write))).toMatchObject({ commitIndex: 0, applied: 0 });
  });

  it("has nextIndex after the log, and matchIndex at 0, after every election", () => {
    const first = leaderIn(2, [1, 1]);
    expect(first.progress[1]).toMatchObject({ nextIndex: 3, matchIndex: 0 });
    const deposed = receive(first, stored(2, 2, 3), vote(3, 4, false)).node;
    const again = receive(step(deposed, { type: "campaign" }).node, vote(4, 2), vote(4, 3)).node;
    expect(again.progress[1]).toMatchObject({ nextIndex: 4, matchIndex: 0 });
  });

  it("never lowers matchIndex", () => {
    const { node } = receive(leaderIn(2, [1, 1]), stored(2, 2, 3), stored(2, 2, 1));
    expect(node.progress[1]?.matchIndex).toBe(3);
  });
});

describe.each([followerIn(3), candidateIn(3), leaderIn(3)])("rule 1, at a $role", (server) => {
  it.each([
    { request: append(2, [0, 0], [2], 1), answer: { success: false } },
    { request: heartbeat(2, [0, 0]), answer: { success: false } },
    { request: requestVote(2, [9, 2]), answer: { granted: false } },
  ])("refuses $request.type of an old term with its own term", ({ request, answer }) => {
    const before = wait(server, 1).node;
    const { node, messages } = receive(before, request);
    expect(messages).toMatchObject([{ type: `${request.type}-reply`, to: 2, term: 3, ...answer }]);
    expect(node).toEqual(before);
  });
});

describe("AppendEntries", () => {
  const server = followerIn(3, [1, 1, 2]);

  it.each([
    ["is missing", [4, 2]],
    ["has another term", [3, 3]],
  ] as const)("2: fails if the previous entry %s, also as a heartbeat", (_, previous) => {
    for (const request of [append(3, previous, [3], 3), heartbeat(3, previous, 3)]) {
      const { node, messages } = receive(server, request);
      expect(messages).toMatchObject([{ term: 3, success: false }]);
      expect([termsIn(node), node.commitIndex]).toEqual([[1, 1, 2], 0]);
    }
  });

  it("3: deletes a conflicting entry and all after it", () => {
    expect(termsIn(receive(server, append(3, [1, 1], [3])).node)).toEqual([1, 3]);
  });

  it.each([append(3, [1, 1], [1]), heartbeat(3, [1, 1])])(
    "3: deletes nothing for $type without a conflict",
    (request) => {
      const { node, messages } = receive(server, request);
      expect(termsIn(node)).toEqual([1, 1, 2]);
      expect(messages).toMatchObject([{ term: 3, success: true }]);
    },
  );

  it.each([
    ["stored", heartbeat(3, [3, 2]), [1, 1, 2, 3]],
    ["committed", heartbeat(3, [3, 2], 3), [1, 1, 2, 3]],
    ["compacted", install(3, [3, 2]), [3]],
  ])("4: appends the new entries that follow %s ones", (_, earlier, log) => {
    const { node, messages } = receive(server, earlier, append(3, [1, 1], [1, 2, 3]));
    expect(termsIn(node)).toEqual(log);
    expect(messages).toMatchObject([{ success: true, index: 4 }]);
  });

  it("5: commits up to leaderCommit", () => {
    expect(receive(server, append(3, [3, 2], [3], 2)).node.commitIndex).toBe(2);
  });

  it("5: commits no further than the request has compared", () => {
    expect(receive(server, append(3, [1, 1], [1], 9)).node.commitIndex).toBe(2);
    expect(receive(server, heartbeat(3, [1, 1], 9)).node.commitIndex).toBe(1);
  });

  it("5: never lowers commitIndex", () => {
    const { node } = receive(server, heartbeat(3, [3, 2], 2), heartbeat(3, [1, 1], 3));
    expect(node.commitIndex).toBe(2);
  });

  it("tells the follower who leads", () => {
    expect(receive(server, heartbeat(3, [0, 0])).node.leader).toBe(2);
  });
});

describe("RequestVote", () => {
  const server = followerIn(4, [1, 2]);

  it.each([
    ["the same", [2, 2], true],
    ["longer", [3, 2], true],
    ["shorter, with a later last term", [1, 3], true],
    ["shorter", [1, 2], false],
    ["longer, with an earlier last term", [9, 1], false],
  ] as const)("2: judges a log that is %s", (_, last, granted) => {
    expect(receive(server, requestVote(4, last)).messages).toMatchObject([{ term: 4, granted }]);
  });

  it.each([
    ["again to the same candidate", requestVote(4, [2, 2]), true],
    ["to no second candidate", requestVote(4, [2, 2], 3), false],
    ["anew in the next term", requestVote(5, [2, 2], 3), true],
  ])("2: gives the vote %s", (_, request, granted) => {
    expect(receive(server, requestVote(4, [2, 2]), request).messages).toMatchObject([{ granted }]);
  });

  it("2: gives an unused vote even if the term has a leader", () => {
    const { messages } = receive(server, heartbeat(4, [2, 2]), requestVote(4, [2, 2], 3));
    expect(messages).toMatchObject([{ granted: true }]);
  });
});
