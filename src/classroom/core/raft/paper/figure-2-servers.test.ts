/** Figure 2 of the Raft paper, rule by rule: what servers do in each role. */
import { describe, expect, it } from "vitest";
import { type RaftMessage, type RaftNode, step, ticksUntilDue } from "../index.ts";
import { TestNetwork } from "#tests/support/core/network-fixture.ts";
import {
  append,
  candidateIn,
  followerIn,
  heartbeat,
  install,
  leaderIn,
  receive,
  requestVote,
  stored,
  termsIn,
  vote,
  wait,
} from "#tests/support/core/paper-fixture.ts";

const toOthers = (fields: object) => [2, 3, 4, 5].map((to) => ({ from: 1, to, ...fields }));
const timeOut = (node: RaftNode) => wait(node, ticksUntilDue(node));
const write = (node: RaftNode) => step(node, { type: "propose", value: "x" });
const REPLIES = ["append-entries-reply", "heartbeat-reply"] as const;

describe("every server", () => {
  it("applies committed entries in order, each once", () => {
    const first = receive(followerIn(1, [1, 1, 1, 1]), heartbeat(1, [4, 1], 2));
    const second = receive(first.node, heartbeat(1, [4, 1], 3));
    expect(first.committed).toMatchObject([{ index: 1 }, { index: 2 }]);
    expect(second).toMatchObject({ committed: [{ index: 3 }], node: { applied: 3 } });
  });

  it.each<RaftMessage>([
    append(5, [9, 4]),
    heartbeat(5, [9, 4]),
    install(5, [9, 4]),
    requestVote(5, [0, 0]),
    vote(5, 2, false),
    ...REPLIES.map((type) => ({ ...stored(5, 2, 0), type, success: false })),
    // Not a member.
    vote(5, 9, false),
  ])("becomes a follower in the later term of $type from $from", (message) => {
    for (const server of [followerIn(2, [1]), candidateIn(2, [1]), leaderIn(2, [1])]) {
      expect(receive(server, message).node).toMatchObject({ role: "follower", term: 5, vote: 0 });
    }
  });

  it("ignores replies of an old term", () => {
    for (const node of [candidateIn(2), leaderIn(2)]) {
      expect(receive(node, vote(1, 2), stored(1, 2, 1))).toMatchObject({ node, messages: [] });
    }
  });
});

describe("a follower", () => {
  const server = wait(followerIn(2, [1]), 5).node;

  it.each([
    ["entries", append(2, [1, 1], [2]), 0],
    ["a heartbeat", heartbeat(2, [1, 1]), 0],
    ["a heartbeat that does not match", heartbeat(2, [7, 2]), 0],
    ["a candidate that gets its vote", requestVote(3, [1, 1]), 0],
    ["a candidate that does not", requestVote(3, [0, 0]), 5],
    ["an old leader", heartbeat(1, [1, 1]), 5],
  ])("replies, and restarts its timer only for its leader or its vote: %s", (_, request, ticks) => {
    const { node, messages } = receive(server, request);
    expect(messages).toMatchObject([{ to: 2 }]);
    expect(node.electionElapsed).toBe(ticks);
  });

  it("becomes a candidate when its timer runs out, and no sooner", () => {
    const { node } = wait(server, server.electionTimeout - 6);
    expect([node.role, wait(node, 1).node.role]).toEqual(["follower", "candidate"]);
  });
});

describe("a candidate", () => {
  const { node, messages } = timeOut(followerIn(2, [1, 1, 2]));

  it("starts the next term", () => expect(node.term).toBe(3));

  it("votes for itself", () => expect(node.vote).toBe(1));

  it("restarts its timer", () => expect(ticksUntilDue(node)).toBe(node.electionTimeout));

  it("asks all others, and names its last entry", () => {
    const request = { type: "request-vote", term: 3, lastLogIndex: 3, lastLogTerm: 2 };
    expect(messages).toMatchObject(toOthers(request));
  });

  it("leads once a majority of different servers has voted for it", () => {
    const short = receive(node, vote(3, 2), vote(3, 2), vote(3, 3, false)).node;
    expect([short.role, receive(short, vote(3, 4)).node.role]).toEqual(["candidate", "leader"]);
  });

  it("counts the vote of a server that first refused its request of an earlier term", () => {
    expect(receive(node, vote(3, 2, false), vote(3, 2), vote(3, 3)).node.role).toBe("leader");
  });

  it.each([append(3, [3, 2], [3]), heartbeat(3, [3, 2])])("yields to $type of its term", (sent) => {
    expect(receive(node, sent).node).toMatchObject({ role: "follower", term: 3, vote: 1 });
  });

  it("starts another election when its timer runs out", () => {
    expect(timeOut(node).messages).toMatchObject(toOthers({ type: "request-vote", term: 4 }));
  });
});

describe("a leader", () => {
  const elected = leaderIn(2, [1, 1]);
  /** S2 and S3 have all three entries, which are committed. */
  const settled = receive(elected, stored(2, 2, 3), stored(2, 3, 3)).node;

  it("announces itself at once, with the no-op of section 8", () => {
    const { messages } = receive(candidateIn(2, [1]), vote(2, 2), vote(2, 3));
    const entries = [{ index: 2, term: 2, data: { type: "no-op" } }];
    expect(messages).toMatchObject(toOthers({ type: "append-entries", prevLogIndex: 1, entries }));
  });

  it("repeats empty AppendEntries with its own commit index while it is idle", () => {
    const first = wait(settled, 1);
    const empty = { type: "heartbeat", term: 2, entries: [], leaderCommit: 3 };
    expect(first.messages).toMatchObject(toOthers(empty));
    expect(first.messages[0]).toMatchObject({ prevLogIndex: 3, prevLogTerm: 2 });
    expect(first.messages[3]).toMatchObject({ prevLogIndex: 2, prevLogTerm: 1 });
    expect(wait(first.node, 1).messages).toEqual(first.messages);
  });

  it("appends a client's command, and has a result only once it is applied", () => {
    const { node, committed } = write(settled);
    expect([termsIn(node), committed]).toEqual([[1, 1, 2, 2], []]);
    const later = receive(node, stored(2, 2, 4), stored(2, 3, 4));
    expect(later.committed).toMatchObject([{ data: { value: "x" } }]);
  });

  it("sends the entries from nextIndex on, which sending does not move", () => {
    const { node, messages } = write(write(settled).node);
    expect(messages[0]).toMatchObject({ prevLogIndex: 3, entries: [{ index: 4 }, { index: 5 }] });
    expect(node.progress[1]).toMatchObject({ nextIndex: 4, matchIndex: 3 });
  });

  it("sends entries again when a later heartbeat is answered first", () => {
    const { node } = write(settled);
    const reply = { ...stored(2, 2, 3), type: "heartbeat-reply" } as const;
    expect(receive(node, reply).messages).toEqual([]);
    expect(receive(wait(node, 1).node, reply).messages).toMatchObject([
      { entries: [{ index: 4 }] },
    ]);
  });

  it.each(REPLIES)("moves nextIndex and matchIndex after a successful %s", (type) => {
    const { node } = receive(elected, { ...stored(2, 2, 3), type });
    expect(node.progress[1]).toMatchObject({ nextIndex: 4, matchIndex: 3 });
  });

  it.each(REPLIES)("lowers nextIndex and retries after a failed %s", (type) => {
    const reply = { ...stored(2, 2, 2), type, success: false, lastLogIndex: 5 };
    const { node, messages } = receive(elected, reply);
    expect(node.progress[1]).toMatchObject({ nextIndex: 2, matchIndex: 0 });
    expect(messages).toMatchObject([{ prevLogIndex: 1, entries: [{ index: 2 }, { index: 3 }] }]);
  });

  it("takes the refusal of its earlier term for no statement about the log", () => {
    const reply = { ...stored(2, 2, 0), success: false };
    const node = leaderIn(2);
    expect(receive(node, reply)).toMatchObject({ node, messages: [] });
  });

  it("commits an entry of its term once a majority has it", () => {
    expect([receive(elected, stored(2, 2, 3)).node.commitIndex, settled.commitIndex]).toEqual([
      0, 3,
    ]);
  });

  it("commits no entry of an earlier term by counting", () => {
    const { node } = receive(elected, stored(2, 2, 2), stored(2, 3, 2), stored(2, 4, 2));
    expect(node.commitIndex).toBe(0);
  });

  it("that was replaced steps down after one heartbeat, without hearing its successor", () => {
    const network = new TestNetwork([1, 2, 3]);
    network.campaign(1);
    network.passes = ({ from, to }) => from === 2 || to === 2;
    network.campaign(3);
    expect(network.roles()).toEqual(["1 leader 1", "2 follower 2", "3 leader 2"]);
    network.tick(1);
    expect(network.roles()).toEqual(["1 follower 2", "2 follower 2", "3 leader 2"]);
  });
});
