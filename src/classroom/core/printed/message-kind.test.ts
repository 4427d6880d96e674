import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Message, RaftFields, decode } from "#viewer/core/protocol/index.ts";
import { PrintedLineReader, isInferred } from "./index.ts";

function messagesOf(...lines: readonly object[]): readonly Message[] {
  const reader = new PrintedLineReader();
  const frames = lines.flatMap((line) => reader.read(JSON.stringify(line)) ?? []);
  return frames.flatMap(decode).map((read) => {
    if (!read.ok) throw new Error(read.error.sentence);
    return read.value;
  });
}

const sent = (kind: string, fields: object, from = "A", to = "B"): object => ({
  from,
  to,
  kind,
  ...fields,
});

test.each<[string, object, string]>([
  ["AE", { Term: 1, PrevLogIndex: 0 }, "append-entries"],
  ["Sync", { LeaderTerm: 1, pre_log_idx: 0 }, "append-entries"],
  ["AEReply", { Term: 1, Success: true }, "append-entries-reply"],
  ["request_vote_res", { term: 1, vote_granted: true }, "request-vote-reply"],
  ["Ballot", { term: 1, candidate: "A" }, "request-vote"],
  ["BallotCast", { term: 1, Voted: false }, "request-vote-reply"],
  ["response_vote", { term: 1 }, "request-vote-reply"],
  ["voted", { term: 1, last: { term: 1 }, data: { granted: false } }, "request-vote-reply"],
  ["Vote", { term: 1, lastLogTerm: 1, granted: false }, "request-vote"],
  ["RequestPreVote", { Term: 1, CandidateId: 0 }, "pre-vote"],
  ["RequestVote", { Term: 1, IsPreVote: true }, "pre-vote"],
  ["Catchup", { Term: 1, LastIncludeIndex: 9 }, "install-snapshot"],
  ["HeartBeat", { Term: 1, LastLogTerm: 1 }, "heartbeat"],
  ["KVServer.PutAppend", { Key: "a" }, "put-append"],
])("%s with %j is %s", (kind, fields, details) => {
  expect(messagesOf(sent(kind, fields))[0]).toMatchObject({ details });
});

test("a reply has the kind of its request", () => {
  const lines = [
    sent("Sync", { term: 1, prevLogIndex: 0 }),
    sent("SyncResp", { ok: true }, "B", "A"),
  ];
  expect(messagesOf(...lines).at(-1)).toMatchObject({ details: "append-entries-reply" });
});

test("fields are read under other names, nested and in quotes", () => {
  const payload = {
    args: { leader_term: "3", commit_idx: 1 },
    Prev: { Index: 1, Term: 2 },
    Logs: [{ CommandTerm: 3, SnapshotTerm: 0 }],
  };

  const { term, leaderCommit, entries } = new RaftFields({ payload });
  expect([term, leaderCommit]).toEqual([3, 1]);

  expect(entries).toEqual([
    { index: 1, term: 2 },
    { index: 2, term: 3 },
  ]);

  expect(new RaftFields({ payload: { LeaderTerm: 1, FollowerTerm: 2 } }).term).toBeUndefined();
});

test("roles follow from messages, unless the node reports its own", () => {
  const roles = messagesOf(
    { node: "C", role: "follower" },
    sent("RequestVote", { term: 1 }),
    sent("RequestVote", { term: 1 }, "C"),
    sent("RequestVoteReply", { term: 1 }, "B", "A"),
    sent("AppendEntries", { term: 1 }),
    sent("RequestVote", { term: 1 }, "A", "C"),
    sent("AppendEntriesReply", { term: 2 }),
  ).flatMap((each) => (each.type === "nodechange" && isInferred(each.node) ? each.node : []));

  expect(roles.map(({ uuid, state, raft }) => `${uuid} ${state} ${raft?.term}`)).toEqual([
    "A candidate|inferred 1",
    "B follower|inferred 1",
    "A leader|inferred 1",
    "A follower|inferred 2",
  ]);
});

test("any lines give frames that can be read", async () => {
  const key = fc.constantFrom(
    ..."node from to kind term call instance members test start stop network step".split(" "),
    ..."failed passed applied command received entries prevLogIndex role ts".split(" "),
  );

  const value = fc.oneof(
    fc.constantFrom("A", "B", "AE", "AEReply", 0, 1, true, ["A"]),
    fc.jsonValue(),
  );

  await fc.assert(
    fc.property(fc.array(fc.dictionary(key, value, { maxKeys: 5 })), (lines) => {
      expect(() => messagesOf(...lines)).not.toThrow();
    }),
    { seed: 1 },
  );
});

test("a message's own term wins over one in its data", () => {
  expect(new RaftFields({ payload: { term: 3, data: { term: 1 } } }).term).toBe(3);
});
