import { expect, it } from "vitest";
import { instant } from "../../../../core/base/index.ts";
import type { Message } from "../../../../core/stream/protocol/index.ts";
import { RaftRules } from "../raft-rules.ts";

function report(uuid: string, state: string, term: number): Message {
  return { type: "nodechange", action: "update", node: { uuid, state, raft: { term } } };
}

const HEARTBEAT: Message = {
  type: "event",
  source: "a",
  target: "c",
  details: "heartbeat",
  payload: { term: 2 },
};

/** a led term 1, and b leads term 2. */
function twoLeaders(kind: string, sequel: readonly Message[]): string | undefined {
  const sentences: string[] = [];
  const rules = new RaftRules(
    (found) => sentences.push(...(found.kind === "two-leaders" ? [found.sentence] : [])),
    () => sentences.splice(0),
  );
  const start: Message = { type: "state", nodes: [], origin: { kind } };
  const messages = [start, report("a", "leader", 1), report("b", "leader", 2), ...sequel];
  for (const [at, message] of messages.entries()) rules.add(message, instant(at));
  return sentences[0];
}

it("names pfsd's fault if its old leader only sends a heartbeat in the new term", () => {
  expect(twoLeaders("pfsd", [HEARTBEAT])).toMatch(
    /^a, the leader of term 1, .* b's term 2.* known fault of pfsd/,
  );
});

it.each([
  ["another system", "mine", [HEARTBEAT]],
  ["a member that stood in that term", "pfsd", [report("a", "candidate", 2), HEARTBEAT]],
  ["a member that never led", "pfsd", [{ ...HEARTBEAT, source: "d" }]],
  ["a member that reports the role", "pfsd", [report("a", "leader", 2)]],
])("makes no excuse for %s", (_, kind, sequel) => {
  expect(twoLeaders(kind, sequel)).toContain("both lead in term 2");
});
