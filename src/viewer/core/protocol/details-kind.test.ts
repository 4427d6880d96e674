import { expect, it } from "vitest";
import { familyOf, isReplyTo, kindOfDetails, withoutMembers } from "./details-kind.ts";
import { isHeartbeat } from "./kinds.ts";

it.each<[string, unknown[]]>([
  [
    "append-entries",
    [
      "append-entries index=8",
      "append-entries: 3 entries",
      "append-entries(term=3)",
      "append-entries#8",
      "append-entries:8",
      "append-entries-8",
      "append-entries/8",
      "append-entries term 3 index 8",
      "append-entries to beta",
      "append-entries committed=3",
      "append-entries committed: 3",
      "type=append-entries index=8",
      "type: append-entries, index: 8",
      "{'type': 'append-entries', 'index': 9}",
      '{"type":"append-entries","index":9}',
      { type: "append-entries", index: 9 },
      { index: 9, MsgType: "append-entries" },
      { type: "rpc", method: "append-entries" },
      { "append-entries": { index: 9 } },
      ["append-entries", 9],
    ],
  ],
  [
    "heartbeat-reply",
    [
      "heartbeat-reply ok",
      "heartbeat #7-reply",
      "heartbeat reply=true",
      { type: "heartbeat", reply: true },
      { type: "response", rpc: "heartbeat" },
      // The name and a field both say that it is a reply.
      "heartbeat-reply reply=true",
      { type: "heartbeat-reply", direction: "response" },
    ],
  ],
  ["RequestVoteResponse", [{ type: "RequestVoteResponse", reply: true }]],
  [
    "mkdir",
    ["mkdir /a", "mkdir a/b.txt", 'mkdir "vote failed"', "mkdir /ping", { op: "mkdir", name: "a" }],
  ],
  ["write", ["write /", "write /request", "write x = 1", "write notes.txt"]],
  ["write-request", ["write-request mkdir /a"]],
  ["AppendEntriesArgs", ["AppendEntriesArgs { term: 3 }", "AppendEntriesArgs{Term:3}"]],
  ["Request Vote", ["Request Vote 3", "Request Vote: 3", "Request Vote for term 4"]],
  ["ballot ack", ["ballot ack #4", "ballot #4 ack", "ballot ack: 4", "ballot ack#4"]],
  ["op", ["op-1", "op-99", "op 7"]],
  ["op-reply", ["op-1-reply", "op-99-reply", "op-reply-7", "op-reply 7", "op-7-reply ok"]],
  ["probe", ["probe to beta", "probe for gamma"]],
  ["probe-reply", ["probe-reply from beta", "probe-reply beta", "probe to beta-reply"]],
  ["log append", ["log append", "log append to beta", { type: "log append", index: 3 }]],
  ["log append-reply", ["log append-reply", "log append-reply from beta"]],
  ["log", ["log append 7", "log append index=7"]],
  ["log-reply", ["log append-reply 7", "log append 7-reply"]],
  ["запись", ["запись 1"]],
  ["number", [0, 42, -1.5]],
  ["type 3", [{ type: 3, index: 1 }]],
  ["x=…", ["x=1", "x=two"]],
  [
    "{index, term}",
    [
      { term: 1, index: 2 },
      { index: 3, term: 4 },
    ],
  ],
  ["", [""]],
])("finds the kind %j", (kind, all) => {
  expect(all.map((sent) => [sent, kindOfDetails(sent)])).toEqual(all.map((sent) => [sent, kind]));
});

it.each([
  "append entries response",
  "request:vote",
  "vote granted",
  "pre vote reply",
  "timeout now",
  "keep alive",
  "write request",
  "msg vote resp",
  "vote res",
  "heartbeat timeout",
  "heartbeat overdue",
  "write failed",
  "leader elected",
  "vote no",
  "a word of its own",
  "client read",
  "client write",
  "mkdir photos",
  "phase2a",
  "Raft.AppendEntries",
  "/raft.Raft/RequestVote",
  "<b>write</b>",
])("leaves the name %j alone", (details) => {
  expect(kindOfDetails(details)).toBe(details);
});

it.each(["[term 3] heartbeat", "node-1 sends a heartbeat", "sent ping 4"])(
  "still finds the heartbeat in %j",
  (sent) => {
    expect(isHeartbeat(kindOfDetails(sent))).toBe(true);
  },
);

it.each([
  ["log append", "log"],
  ["log:append", "log"],
  ["heartbeat …", "heartbeat"],
  ["ballot ack", "ballot ack"],
  ["type 3", "type 3"],
  ["x=…", "x=…"],
])("puts %j into the family %j", (kind, family) => {
  expect(familyOf(kind)).toBe(family);
});

it.each([
  ["copy-reply", "copy beta", true],
  ["log append-reply", "log append", true],
  ["heartbeat-reply", "heartbeat …", true],
  ["log append-reply", "log idle", false],
  ["copy", "copy", false],
])("says whether %j answers %j", (reply, call, isAnswer) => {
  expect(isReplyTo(reply, call)).toBe(isAnswer);
});

it.each([
  ["became a candidate", ["a", "b"], "became a candidate"],
  ["send a heartbeat to b", ["a", "b"], "send a heartbeat"],
  ["no leader", ["n1", "leader"], "no leader"],
  ["is a leader", ["a", "leader"], "is a leader"],
  ["notify client", ["n1", "client"], "notify client"],
  ["ping a", ["a", "b"], "ping"],
  ["ping a-reply", ["a", "b"], "ping-reply"],
  ["ping a b", ["a", "b"], "ping"],
  ["send the log from a to b", ["a", "b"], "send the log"],
])("tells ordinary words in %j from the members %j", (kind, members, expected) => {
  expect(withoutMembers(kind, members)).toBe(expected);
});
