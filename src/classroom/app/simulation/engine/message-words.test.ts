import { expect, test } from "vitest";
import type { RaftMessage } from "#classroom/core/raft/index.ts";
import { messageFields, messageTitle } from "./message-words.ts";

const name = (id: number): string => `S${id}`;
const SENT = { from: 3, to: 4, term: 2 };
const ENTRY = { index: 6, term: 2, data: { type: "no-op" } } as const;

test.each<[string, string, RaftMessage]>([
  [
    "S3's RequestVote to S4",
    "term 2; candidateId S3; lastLogIndex 0; lastLogTerm 0",
    { ...SENT, type: "request-vote", lastLogIndex: 0, lastLogTerm: 0, transfer: false },
  ],
  [
    "S3's vote for S4",
    "term 2; voteGranted true",
    { ...SENT, type: "request-vote-reply", granted: true },
  ],
  [
    "S3's refusal to vote for S4",
    "term 2; voteGranted false",
    { ...SENT, type: "request-vote-reply", granted: false },
  ],
  [
    "S3's pre-vote for S4",
    "term 2; voteGranted true",
    { ...SENT, type: "pre-vote-reply", granted: true },
  ],
  [
    "S3's AppendEntries to S4",
    "term 2; leaderId S3; prevLogIndex 5; prevLogTerm 1; " +
      "entries[] index 6, term 2: no-op; leaderCommit 4",
    {
      ...SENT,
      type: "append-entries",
      prevLogIndex: 5,
      prevLogTerm: 1,
      entries: [ENTRY],
      leaderCommit: 4,
    },
  ],
  [
    "S3's AppendEntries reply to S4",
    "term 2; success true; index 6",
    { ...SENT, type: "append-entries-reply", success: true, index: 6, lastLogIndex: 0 },
  ],
  [
    "S3's heartbeat to S4",
    "term 2; leaderId S3; leaderCommit 4",
    { ...SENT, type: "heartbeat", leaderCommit: 4, context: "" },
  ],
])("%s has the paper's fields", (title, fields, message) => {
  expect(messageTitle(message, name)).toBe(title);
  expect(
    messageFields(message, name)
      .map((field) => field.join(" "))
      .join("; "),
  ).toBe(fields);
});
