import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { decode } from "#viewer/core/protocol/index.ts";
import { frameInLine } from "./printed-line.ts";

const messagesIn = (line: string): unknown =>
  decode(frameInLine(line) ?? "").map((read) => (read.ok ? read.value : read.error.reason));

describe("a printed line", () => {
  test.each([
    [
      '{"node":"S1","role":"leader","term":3}',
      { type: "nodechange", node: { uuid: "S1", state: "leader", raft: { term: 3 } } },
    ],
    [
      '2026/12/23 10:00:00 {"node":2,"role":"Follower","commitIndex":7,"votedFor":"S1"}',
      { node: { uuid: "2", state: "follower", raft: { commitIndex: 7, votedFor: "S1" } } },
    ],
    ['{"node":2,"votedFor":1}', { node: { raft: { votedFor: "1" } } }],
    ['{"node":2,"votedFor":-1}', { node: { raft: { votedFor: "" } } }],
    ['{"members":["S1",2],"ts":5}', { type: "state", nodes: [{ uuid: "S1" }, { uuid: "2" }] }],
    ['{"node":"S1","role":"down"}', { node: { state: "inactive" } }],
    [
      '{"from":"S1","to":"S2","kind":"request-vote","term":3,"ts":5}',
      { type: "event", source: "S1", target: "S2", details: "request-vote", payload: { term: 3 } },
    ],
    [
      '{"from":1,"to":2,"kind":"RequestVoteResponse","granted":true,"outcome":"dropped"}',
      { details: "request-vote-reply", outcome: "dropped", payload: { granted: true } },
    ],
    ['{"from":"a","to":"b","kind":"append_entries"}', { details: "append-entries" }],
    ['{"from":"a","to":"b","kind":"Raft.RequestVote"}', { details: "request-vote" }],
    ['{"type":"state","data":{"nodes":[{"uuid":"a"}]}}', { type: "state" }],
  ])("%s is a message", (line, message) => {
    expect(messagesIn(line)).toMatchObject([message]);
  });

  test("has its own time, if it says one", () => {
    const time = '{"node":"a","role":"leader","time":"2026-01-05T10:00:00Z"}';
    expect(messagesIn(time)).toMatchObject([{ ts: Date.UTC(2026, 0, 5, 10) }]);
  });

  test.each([
    "=== RUN   TestElection",
    '{"level":"info","members":["a"]}',
    '{"level":"info","msg":"listening"}',
    '{"level":"info","node":"S1","msg":"listening"}',
    '{"type":"event","reason":"Pulled"}',
    '{"node":"S1","role":',
    '{"node":{},"from":"a","to":"b"}',
    '{"node":""}',
    '["node"]',
  ])("%s says nothing of Raft", (line) => {
    expect(frameInLine(line)).toBeUndefined();
  });

  test("is a frame that can be read, or none", async () => {
    const field = fc.constantFrom("node", "from", "to", "kind", "role", "term", "ts", "time");
    const line = fc.dictionary(field, fc.jsonValue()).map((json) => JSON.stringify(json));
    await fc.assert(
      fc.property(line, (text) => {
        const frame = frameInLine(text);
        if (frame !== undefined) expect(decode(frame).every((read) => read.ok)).toBe(true);
      }),
    );
  });
});
