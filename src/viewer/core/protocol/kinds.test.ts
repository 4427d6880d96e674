import { expect, test } from "vitest";
import { isReply, knownKindOf, requestKindOf } from "./kinds.ts";
import { electionKindOf, isVoteGranted } from "./votes.ts";

test.each([
  ["heartbeat", false, "heartbeat"],
  ["heartbeat-reply", true, "heartbeat"],
  ["my-own-word-reply", true, "my-own-word"],
  ["-reply", false, "-reply"],
  ["reply", false, "reply"],
  ["", false, ""],
  ["x-reply-reply", true, "x-reply"],
])("%j: a reply is the word with -reply", (details, reply, request) => {
  expect(isReply(details)).toBe(reply);
  expect(requestKindOf(details)).toBe(request);
});

test.each([
  ["AppendEntries", "append-entries"],
  ["AppendEntriesResponse", "append-entries-reply"],
  ["append-entries-result", "append-entries-reply"],
  ["RequestVoteResult", "request-vote-reply"],
  ["request_vote", "request-vote"],
  ["RequestVoteArgs", "request-vote"],
  ["HEART BEAT.resp", "heartbeat-reply"],
  ["WriteRequest", "write-request"],
  ["write_request_reply", "write-request-reply"],
])("%j is a spelling of %j", (details, kind) => {
  expect(knownKindOf(details)).toBe(kind);
});

test.each(["vote", "election", "ack", "reply", "", "no heartbeat", "write 7", "constructor"])(
  "no meaning is read into %j",
  (details) => expect(knownKindOf(details)).toBeUndefined(),
);

test("another spelling of a vote's reply is a reply, and states no vote", () => {
  expect(electionKindOf("RequestVoteResp")).toBe("reply");
  expect(isVoteGranted({ details: "RequestVoteResp" })).toBeUndefined();
});
