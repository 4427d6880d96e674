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
    ["c", "current|follower", "follower"],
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
    ["two peers' terms", ["a", "c"].map((uuid) => report(uuid, "follower", { raft: { term: 1 } }))],
    ["two slips of any kind", [event("a", "c"), report("c", "current|follower")]],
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

describe("a daemon's members", () => {
  it("make no view before a whole list has come", () => {
    const witness = new Witness();
    witness.read({ type: "state", nodes: NODES, partial: true }, 0);
    expect(witness.isOwnView).toBe(false);
  });

  it("outlast an empty list", () => {
    expect(witnessOf([{ type: "state", nodes: [] }]).isOwnView).toBe(true);
  });

  it("don't put it outside if none has been `current`", () => {
    const witness = new Witness();
    witness.read({ type: "state", nodes: [{ uuid: "a", state: "leader" }] }, 0);
    expect(witness.isOutside).toBe(false);
  });

  it("vote unless they are learners, also if they come without a state", () => {
    const added: Message = { type: "nodechange", action: "update", node: { uuid: "d" } };
    expect(witnessOf([report("c", "learner"), added]).voters).toEqual(["a", "b", "d"]);
  });

  it("may be candidates at first sight", () => {
    expect(witnessOf([report("d", "candidate")]).isOwnView).toBe(true);
  });

  it("return when `inactive` is withdrawn, and not for a change of role", () => {
    const out = [report("a", "leader|inactive"), report("a", "follower|inactive")];
    expect(witnessOf(out).peers.get("a")?.returnedAt).toBe(-Infinity);
    expect(witnessOf([...out, report("a", "follower")]).peers.get("a")?.returnedAt).toBe(3_000);
  });
});

describe("the leader that a daemon names", () => {
  const CANDIDACY = [report("b", "current|candidate"), report("b", "current|follower")];

  it("is not followed while it is inactive", () => {
    expect(witnessOf([report("a", "leader|inactive")]).followed).toBeUndefined();
  });

  it("is never the daemon itself", () => {
    const witness = new Witness();
    witness.read(report("b", "current|leader"), 0);
    expect(witness.namesLeaders).toBe(false);
  });

  it("is lost to a candidate, and if it is no member", () => {
    expect(witnessOf([report("b", "current|candidate")]).hasLost("a", 1_000)).toBe(true);
    expect(witnessOf([]).hasLost("d", 0)).toBe(true);
  });

  it("is confirmed by one message, if that comes well after the candidacy", () => {
    const witness = witnessOf([...CANDIDACY, event("a", "b")]);
    expect(witness.hasLost("a", 6_000)).toBe(true);
    witness.read(event("a", "b"), 7_000);
    expect(witness.hasLost("a", 8_000)).toBe(false);
  });

  it("needs no confirmation in a stream without arrivals", () => {
    expect(witnessOf(CANDIDACY).hasLost("a", 3_000)).toBe(false);
  });

  it("is neither lost nor regained by a repeated report", () => {
    const again = report("a", "leader");
    expect(witnessOf([event("a", "b"), again]).hasLost("a", 3_000)).toBe(false);
    expect(witnessOf([...fiveOf("beat"), again]).hasLost("a", 10_000)).toBe(true);
  });

  it("has its rhythms learnt anew after a candidacy", () => {
    const { traffic, peers } = witnessOf([...fiveOf("beat"), ...CANDIDACY]);
    expect(traffic.usualPause).toBeUndefined();
    expect(peers.get("a")?.exchanges.lastAt).toBe(-Infinity);
  });
});

it.each([
  ["b", "b"],
  ["client", "b"],
  ["b", "client"],
])("an event from %s to %s is no traffic with a peer", (source, target) => {
  expect(witnessOf([event(source, target)]).traffic.lastAt).toBe(-Infinity);
});

it("a list that changes a state is a sign of life", () => {
  const nodes = NODES.with(2, { uuid: "c", state: "inactive" });
  expect(witnessOf([{ type: "state", nodes }]).spokeAt).toBe(1_000);
});

it("a daemon's last messages don't take back that it has stopped", () => {
  const witness = witnessOf([report("b", "current|inactive")]);
  witness.read(event("b", "a"), 1_200);
  expect(witness.hasStopped).toBe(true);
});
