import { expect, it } from "vitest";
import type { Message } from "#viewer/core/protocol/index.ts";
import { isAbridged } from "#viewer/core/relay/index.ts";
import { KeptPast, PAST_LIMIT } from "./kept-past.ts";

const nodeOf = (state: string, term: number) => ({ uuid: "a", state, raft: { term } });
const STATE: Message = { type: "state", nodes: [nodeOf("leader", 0)], origin: { kind: "pfsd" } };

it("keeps whole elections without heartbeats, and drops the oldest", () => {
  const kept = new KeptPast();
  kept.add(STATE, 0);

  for (let term = 1; term <= 1_000; term++) {
    const at = term * 60_000;
    kept.add({ type: "nodechange", action: "update", node: nodeOf("candidate", term) }, at);
    for (const details of ["request-vote", "heartbeat"]) {
      kept.add({ type: "event", source: "a", target: "b", details }, at);
    }
    kept.add({ type: "nodechange", action: "update", node: nodeOf("leader", term) }, at);
  }

  const past = kept.read(1e8, 1e12);
  const text = past?.frames.map(({ wire }) => wire).join("") ?? "";
  expect([past && isAbridged(past), (past?.frames.length ?? NaN) % 4]).toEqual([true, 0]);
  expect(text.length).toBeLessThanOrEqual(PAST_LIMIT);
  expect(text).toContain('"term":1000');
  expect(text).not.toContain("heartbeat");
});

it("marks the time without a connection", () => {
  const kept = new KeptPast();
  kept.add(STATE, 0);
  kept.add(STATE, 1_000);
  kept.interrupt();
  expect(kept.read(2_000, 1e12)).toBeUndefined();
  kept.add(STATE, 9_000);
  const marks = kept
    .read(9_000, 1e12)
    ?.frames.map(({ at, wire }) => [at, wire.includes("afterGap")]);

  expect(marks).toEqual([
    [0, false],
    [1_000, false],
    [9_000, true],
  ]);
});

it("keeps the reply with a higher term that deposed a leader", () => {
  const kept = new KeptPast();
  kept.add(STATE, 0);

  for (const term of [0, 1]) {
    kept.add(
      { type: "event", source: "b", target: "a", details: "heartbeat-reply", payload: { term } },
      10,
    );
  }

  const replies = kept.frames().filter(({ wire }) => wire.includes("heartbeat-reply"));
  expect(replies.map(({ wire }) => wire)).toEqual([expect.stringContaining('"term":1')]);
});
