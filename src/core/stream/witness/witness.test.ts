/** One example for each rule about what a daemon's own stream shows. */
import { describe, expect, it } from "vitest";
import type { Message, NodeReport, Origin } from "../protocol/index.ts";
import { Witness } from "./witness.ts";

const NODES = [
  { uuid: "a", state: "leader" },
  { uuid: "b", state: "current|follower" },
  { uuid: "c", state: "follower" },
];

function report(uuid: string, state: string, more: Partial<NodeReport> = {}): Message {
  return { type: "nodechange", action: "update", node: { uuid, state, ...more } };
}

function event(source: string, target: string, details = "beat") {
  return { type: "event", source, target, details } as const;
}

/** The stream of the follower `b`: its list, and then one message a second. */
function witnessOf(messages: readonly Message[], origin?: Origin) {
  const witness = new Witness();
  witness.read({ type: "state", nodes: NODES, ...(origin && { origin }) }, 0);
  messages.forEach((message, index) => witness.read(message, 1_000 * (index + 1)));
  return witness;
}

const fiveOf = (details: string) => Array.from({ length: 5 }, () => event("a", "b", details));

describe("a daemon's own view", () => {
  it.each([
    ["c", "unknown", "follower"],
    ["c", "unreachable", "follower"],
    ["b", "follower", "current|follower"],
  ])("is suspended only while %s is %s", (uuid, odd, usual) => {
    expect(witnessOf([report(uuid, odd)]).isOwnView).toBe(false);
    expect(witnessOf([report(uuid, odd), report(uuid, usual)]).isOwnView).toBe(true);
  });

  it.each([
    ["one event between peers", [event("a", "c")]],
    ["a learner", [report("c", "learner")]],
    ["a candidate that it has heard", [event("c", "b"), report("c", "candidate")]],
    ["an odd member that is gone", [report("d", "unknown"), { type: "state", nodes: NODES }]],
  ] as const)("outlasts %s", (_, messages) => {
    expect(witnessOf(messages).isOwnView).toBe(true);
  });

  it.each([
    ["two events between peers", [event("a", "c"), event("a", "c")]],
    ["a peer's term", [report("c", "follower", { raft: { term: 1 } })]],
    ["a second `current`", [report("c", "current|follower")]],
    ["a candidate that no event has shown", [report("c", "candidate")]],
    ["65 members", Array.from({ length: 62 }, (_, n) => report(`n${n}`, "follower"))],
  ])("ends with %s", (_, messages) => {
    expect(witnessOf([...messages, report("c", "follower")]).isOwnView).toBe(false);
  });

  it.each([{ kind: "etcd" }, { kind: "real etcd" }, { exporters: [] }, { reach: [] }])(
    "is not what comes from %j",
    (origin) => expect(witnessOf([], origin).isOwnView).toBe(false),
  );

  it("is from outside once the daemon is removed", () => {
    const witness = witnessOf([{ type: "nodechange", action: "delete", node: { uuid: "b" } }]);
    expect([witness.isOwnView, witness.isOutside]).toEqual([false, true]);
  });
});

describe("a follower has lost its leader", () => {
  it("when that leader's regular messages stop", () => {
    const witness = witnessOf(fiveOf("beat"));
    expect([witness.hasLost("a", 9_000), witness.hasLost("a", 10_000)]).toEqual([false, true]);
  });

  it.each(["write", "write-request", "vote"])("not when a series of %s ends", (name) => {
    expect(witnessOf(fiveOf(name)).hasLost("a", 60_000)).toBe(false);
  });

  it("from its own candidacy until regular messages come again", () => {
    const asking = [...fiveOf("beat"), report("b", "current|candidate")];
    const back = [...asking, report("b", "current|follower")];
    expect(witnessOf(asking).followed).toBeUndefined();
    expect(witnessOf(back).hasLost("a", 7_000)).toBe(true);
    expect(witnessOf([...back, ...fiveOf("beat")]).hasLost("a", 12_000)).toBe(false);
  });
});

it("a peer is heard for 5 s after a message has arrived, unless it is called inactive", () => {
  const heard = witnessOf([event("c", "b")]);
  expect([heard.hears("c", 5_999), heard.hears("c", 6_000)]).toEqual([true, false]);
  expect(witnessOf([event("c", "b"), report("c", "inactive")]).hears("c", 2_000)).toBe(false);
  expect(witnessOf([{ ...event("c", "b"), outcome: "dropped" }]).hears("c", 1_000)).toBe(false);
});

it("a repeated list is no sign of life", () => {
  expect(witnessOf([{ type: "state", nodes: NODES }]).spokeAt).toBe(0);
});

it("a daemon has stopped when it says so, unless its stream goes on", () => {
  const last = report("b", "current|inactive");
  expect(witnessOf([last]).hasStopped).toBe(true);
  expect(witnessOf([last, event("a", "c")]).hasStopped).toBe(false);
});
