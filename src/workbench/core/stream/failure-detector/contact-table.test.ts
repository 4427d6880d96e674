import { expect, it, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import type { Message } from "#viewer/core/protocol/index.ts";
import { ContactTable, lastReplyAt } from "./contact-table.ts";

const LIST: Message = {
  type: "state",
  nodes: [
    { uuid: "a", state: "leader" },
    { uuid: "b", state: "follower" },
  ],
};

/** The messages come a second apart, from second 1 on. */
function tableAfter(...messages: readonly Message[]): ContactTable {
  const table = new ContactTable();
  let cluster = EMPTY_CLUSTER;
  for (const [second, message] of [LIST, ...messages].entries()) {
    const at = instant(second * 1_000);
    table.read(message, false, { at, ts: undefined }, cluster);
    cluster = reduce(cluster, message, at);
  }
  return table;
}

function toLeader(details: string): Message {
  return { type: "event", source: "b", target: "a", details };
}

function update(uuid: string, state: string): Message {
  return { type: "nodechange", action: "update", node: { uuid, state } };
}

test.each([
  ["heartbeat-reply", 1_000, true],
  ["AppendEntriesResponse", 1_000, true],
  ["append ack", 1_000, false],
  ["copy-reply", 1_000, false],
  ["request-vote-reply", -Infinity, false],
  ["write-request", -Infinity, false],
])("after %j, the last reply is at %d; it surely answers a call: %s", (details, at, isAnswer) => {
  const table = tableAfter(toLeader(details));
  expect(lastReplyAt(table, "b", "a")).toBe(at);
  expect(table.of("a")?.answers.has("b")).toBe(isAnswer);
});

it("forgets a reply once its sender has been down, or its leader has been elected anew", () => {
  const reply = toLeader("ack");
  const restarted = tableAfter(reply, update("b", "inactive"), update("b", "follower"));
  const reelected = tableAfter(reply, update("a", "candidate"), update("a", "leader"));
  expect(lastReplyAt(restarted, "b", "a")).toBe(-Infinity);
  expect(lastReplyAt(reelected, "b", "a")).toBe(-Infinity);
});
