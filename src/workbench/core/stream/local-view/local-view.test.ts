/** One example for each rule about what a daemon's own stream shows. */
import { describe, expect, it } from "vitest";
import type { Message, NodeReport, Origin } from "#viewer/core/protocol/index.ts";
import { LocalView } from "./local-view.ts";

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
function viewOf(messages: readonly Message[], origin?: Origin) {
  const view = new LocalView();
  view.read({ type: "state", nodes: NODES, ...(origin && { origin }) }, 0);
  messages.forEach((message, index) => view.read(message, 1_000 * (index + 1)));
  return view;
}

const fiveOf = (details: string) => Array.from({ length: 5 }, () => event("a", "b", details));

describe("a daemon's own view", () => {
  it.each([
    ["c", "unknown", "follower"],
    ["c", "unreachable", "follower"],
    ["c", "current|follower", "follower"],
    ["b", "follower", "current|follower"],
  ])("is suspended only while %s is %s", (uuid, odd, usual) => {
    expect(viewOf([report(uuid, odd)]).isOwnView).toBe(false);
    expect(viewOf([report(uuid, odd), report(uuid, usual)]).isOwnView).toBe(true);
  });

  it.each([
    ["one event between peers", [event("a", "c")]],
    ["a learner", [report("c", "learner")]],
    ["a candidate that it has heard", [event("c", "b"), report("c", "candidate")]],
    ["an odd member that is gone", [report("d", "unknown"), { type: "state", nodes: NODES }]],
  ] as const)("outlasts %s", (_, messages) => {
    expect(viewOf(messages).isOwnView).toBe(true);
  });

  it.each([
    ["two events between peers", [event("a", "c"), event("a", "c")]],
    ["two peers' terms", ["a", "c"].map((uuid) => report(uuid, "follower", { raft: { term: 1 } }))],
    ["two slips of any kind", [event("a", "c"), report("c", "current|follower")]],
    ["a candidate that no event has shown", [report("c", "candidate")]],
    ["65 members", Array.from({ length: 62 }, (_, n) => report(`n${n}`, "follower"))],
  ])("ends with %s", (_, messages) => {
    expect(viewOf([...messages, report("c", "follower")]).isOwnView).toBe(false);
  });

  it.each([
    { madeBy: "bridge" as const, kind: "etcd" },
    { madeBy: "etcd demo" as const, kind: "real etcd" },
    { exporters: [] },
    { reach: [] },
  ])("is not what comes from %j", (origin) => expect(viewOf([], origin).isOwnView).toBe(false));

  it("is from outside once the daemon is removed", () => {
    const view = viewOf([{ type: "nodechange", action: "delete", node: { uuid: "b" } }]);
    expect([view.isOwnView, view.isOutside]).toEqual([false, true]);
  });
});

describe("a follower has lost its leader", () => {
  it("when that leader's regular messages stop", () => {
    const view = viewOf(fiveOf("beat"));
    expect([view.hasLost("a", 9_000), view.hasLost("a", 10_000)]).toEqual([false, true]);
  });

  it.each(["write", "write-request", "vote"])("not when a series of %s ends", (name) => {
    expect(viewOf(fiveOf(name)).hasLost("a", 60_000)).toBe(false);
  });

  it("from its own candidacy until regular messages come again", () => {
    const asking = [...fiveOf("beat"), report("b", "current|candidate")];
    const back = [...asking, report("b", "current|follower")];
    expect(viewOf(asking).followed).toBeUndefined();
    expect(viewOf(back).hasLost("a", 7_000)).toBe(true);
    expect(viewOf([...back, ...fiveOf("beat")]).hasLost("a", 12_000)).toBe(false);
  });
});

it("a peer is heard for 5 s after a message has arrived, unless it is called inactive", () => {
  const heard = viewOf([event("c", "b")]);
  expect([heard.hears("c", 5_999), heard.hears("c", 6_000)]).toEqual([true, false]);
  expect(viewOf([event("c", "b"), report("c", "inactive")]).hears("c", 2_000)).toBe(false);
  expect(viewOf([{ ...event("c", "b"), outcome: "dropped" }]).hears("c", 1_000)).toBe(false);
});

it("a repeated list is no sign of life", () => {
  expect(viewOf([{ type: "state", nodes: NODES }]).lastActiveAt).toBe(0);
});

it("a daemon has stopped when it says so, unless its stream goes on", () => {
  const last = report("b", "current|inactive");
  expect(viewOf([last]).hasStopped).toBe(true);
  expect(viewOf([last, event("a", "c")]).hasStopped).toBe(false);
});

describe("a daemon's members", () => {
  it("make no view before a whole list has come", () => {
    const view = new LocalView();
    view.read({ type: "state", nodes: NODES, partial: true }, 0);
    expect(view.isOwnView).toBe(false);
  });

  it("outlast an empty list", () => {
    expect(viewOf([{ type: "state", nodes: [] }]).isOwnView).toBe(true);
  });

  it("don't put it outside if none has been `current`", () => {
    const view = new LocalView();
    view.read({ type: "state", nodes: [{ uuid: "a", state: "leader" }] }, 0);
    expect(view.isOutside).toBe(false);
  });

  it("vote unless they are learners, also if they come without a state", () => {
    const added: Message = { type: "nodechange", action: "update", node: { uuid: "d" } };
    expect(viewOf([report("c", "learner"), added]).voters).toEqual(["a", "b", "d"]);
  });

  it("may be candidates at first sight", () => {
    expect(viewOf([report("d", "candidate")]).isOwnView).toBe(true);
  });

  it("return when `inactive` is withdrawn, and not for a change of role", () => {
    const out = [report("a", "leader|inactive"), report("a", "follower|inactive")];
    expect(viewOf(out).peers.get("a")?.returnedAt).toBe(-Infinity);
    expect(viewOf([...out, report("a", "follower")]).peers.get("a")?.returnedAt).toBe(3_000);
  });
});

describe("the leader that a daemon names", () => {
  const CANDIDACY = [report("b", "current|candidate"), report("b", "current|follower")];

  it("is not followed while it is inactive", () => {
    expect(viewOf([report("a", "leader|inactive")]).followed).toBeUndefined();
  });

  it("is never the daemon itself", () => {
    const view = new LocalView();
    view.read(report("b", "current|leader"), 0);
    expect(view.namesLeaders).toBe(false);
  });

  it("is lost to a candidate, and if it is no member", () => {
    expect(viewOf([report("b", "current|candidate")]).hasLost("a", 1_000)).toBe(true);
    expect(viewOf([]).hasLost("d", 0)).toBe(true);
  });

  it("is confirmed by one message, if that comes well after the candidacy", () => {
    const view = viewOf([...CANDIDACY, event("a", "b")]);
    expect(view.hasLost("a", 6_000)).toBe(true);
    view.read(event("a", "b"), 7_000);
    expect(view.hasLost("a", 8_000)).toBe(false);
  });

  it("needs no confirmation in a stream without arrivals", () => {
    expect(viewOf(CANDIDACY).hasLost("a", 3_000)).toBe(false);
  });

  it("is neither lost nor regained by a repeated report", () => {
    const again = report("a", "leader");
    expect(viewOf([event("a", "b"), again]).hasLost("a", 3_000)).toBe(false);
    expect(viewOf([...fiveOf("beat"), again]).hasLost("a", 10_000)).toBe(true);
  });

  it("has its intervals learnt anew after a candidacy", () => {
    const { traffic, peers } = viewOf([...fiveOf("beat"), ...CANDIDACY]);
    expect(traffic.usualInterval).toBeUndefined();
    expect(peers.get("a")?.exchanges.lastAt).toBe(-Infinity);
  });
});

it.each([
  ["b", "b"],
  ["client", "b"],
  ["b", "client"],
])("an event from %s to %s is no traffic with a peer", (source, target) => {
  expect(viewOf([event(source, target)]).traffic.lastAt).toBe(-Infinity);
});

it("a list that changes a state is a sign of life", () => {
  const nodes = NODES.with(2, { uuid: "c", state: "inactive" });
  expect(viewOf([{ type: "state", nodes }]).lastActiveAt).toBe(1_000);
});

it("a daemon's last messages don't take back that it has stopped", () => {
  const view = viewOf([report("b", "current|inactive")]);
  view.read(event("b", "a"), 1_200);
  expect(view.hasStopped).toBe(true);
});
