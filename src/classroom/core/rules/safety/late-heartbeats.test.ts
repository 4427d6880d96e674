import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import type { Message } from "#viewer/core/protocol/index.ts";
import { RaftRules } from "../raft-rules.ts";

function report(uuid: string, state: string, term: number, votedFor = ""): Message {
  return { type: "nodechange", action: "update", node: { uuid, state, raft: { term, votedFor } } };
}

function request(term: number): Message {
  return { type: "event", source: "a", target: "c", details: "request-vote", payload: { term } };
}

const HEARTBEAT: Message = {
  type: "event",
  source: "a",
  target: "c",
  details: "heartbeat",
  payload: { term: 3 },
};

/** a led term 1, and b leads term 3. */
function twoLeaders(kind: string, sequel: readonly Message[]): string | undefined {
  const sentences: string[] = [];
  const rules = new RaftRules(
    (found) =>
      sentences.push(
        ...(found.kind === "two-leaders" ? [`${found.title}: ${found.sentence}`] : []),
      ),
    () => sentences.splice(0),
  );
  const start: Message = { type: "state", nodes: [], origin: { kind } };
  const messages = [start, report("a", "leader", 1), report("b", "leader", 3), ...sequel];
  for (const [at, message] of messages.entries()) rules.add(message, instant(at));
  return sentences[0];
}

it.each([
  ["only sends a heartbeat in the new term", []],
  [
    "first stands in a term that is over, and is still a candidate as it takes the new one",
    [report("a", "candidate", 2, "a"), request(2), report("a", "candidate", 3)],
  ],
])("names pfsd's fault if its old leader %s", (_, before) => {
  expect(twoLeaders("pfsd", [...before, HEARTBEAT])).toMatch(
    /^Late message .*: a, the leader of term 1, .* b's term 3.* known fault of pfsd/,
  );
});

it.each([
  ["another system", "mine", [HEARTBEAT]],
  ["a member that stood in that term", "pfsd", [report("a", "candidate", 3, "a"), HEARTBEAT]],
  ["a member that asked for votes in that term", "pfsd", [request(3), HEARTBEAT]],
  ["a member that never led", "pfsd", [{ ...HEARTBEAT, source: "d" }]],
  ["a member that reports the role", "pfsd", [report("a", "leader", 3)]],
])("makes no excuse for %s", (_, kind, sequel) => {
  expect(twoLeaders(kind, sequel)).toContain("both lead in term 3");
});
