import { describe, expect, it } from "vitest";
import { ok, requireValue } from "#viewer/core/base/index.ts";
import { nodeOf } from "../bridge-messages.ts";
import { memberFactsOf } from "./member-facts.ts";
import { type LastReplies, type LastReply, lastRepliesIn } from "./last-replies.ts";
import {
  NOW,
  follows,
  leads,
  member,
  refuses,
  stands,
  statesOf,
} from "#tests/support/bridge/etcd-member-report-fixture.ts";
import type { MemberReport } from "./member-report.ts";
import { areMetricsDue, createMetricsReader } from "./metrics-reader.ts";

describe("a follower that answers", () => {
  const heard = { after: 4_000, by: NOW };
  const lost = { after: 0, by: 4_000 };

  const stateOfC = (b: LastReply, c: LastReply, leaderSince: number): unknown =>
    statesOf(
      leads("a", 4, { contacts: "bc", replied: new Map(Object.entries({ b, c })) }),
      follows("b", "a", 4),
      { ...follows("c", "a", 4), leaderSince },
    )["c"];

  it("is isolated if its replies don't reach the leader", () => {
    expect(stateOfC(heard, lost, 0)).toBe("follower|isolated|its replies don't reach the leader");
    expect(stateOfC(heard, heard, 0)).toBe("follower");
  });

  it("is not if it came back just before the reading, or the counters show no majority", () => {
    expect(stateOfC(heard, lost, NOW - 1_000)).toBe("follower");
    expect(stateOfC(lost, lost, 0)).toBe("follower");
  });
});

describe("a member that gives no answer", () => {
  it("is not known to take part if it sends the leader far less than the others", () => {
    const { status } = leads("b", 4);
    const reading = (at: number, a: number, c: number) => ({
      at,
      status: requireValue(status, "it has a term"),
      contacts: new Set("ac"),
      receivedBytes: new Map(Object.entries({ a, c })),
    });

    const first = {
      ...reading(6_000, 0, 0),
      lastReplies: lastRepliesIn(reading(6_000, 0, 0), undefined),
    };

    const stateBy = (bytes: number): unknown => {
      const replied = lastRepliesIn(reading(NOW, bytes, 2_400), first);
      return statesOf(
        refuses("a"),
        leads("b", 4, { contacts: "ac", replied }),
        follows("c", "b", 4),
      )["a"];
    };

    expect(stateBy(180)).toBe("unreachable|connection refused");
    expect(stateBy(2_300)).toBe("running|connection refused, but n-b is in contact with it");
  });

  it("leads by the word of those that follow it, in their term", () => {
    const reports = [refuses("a"), follows("b", "a", 4), follows("c", "a", 4)];
    const says = "leader|unreachable|connection refused, but n-b and n-c say it leads";
    expect(statesOf(...reports)).toMatchObject({ a: says, b: "follower" });
    const [first] = reports;
    const { raft } = nodeOf(memberFactsOf(first ?? refuses("a"), reports, NOW));
    expect(raft).toEqual({ term: 4, votedFor: "a" });
  });

  it("does not lead by the word of a learner, which never gives a leader up", () => {
    const reports = [refuses("a"), stands("b", 4), follows("c", "a", 4, { learner: true })];
    expect(statesOf(...reports)).toMatchObject({ a: "unreachable|connection refused" });
  });

  it("is not down by the word of a learner, which does not say that it is still a member", () => {
    const learner = follows("c", "b", 4, { learner: true, contacts: "b" });
    expect(statesOf(refuses("a"), learner)).toMatchObject({ a: "unreachable|connection refused" });
  });

  it("leads no more when a newer term has another leader, or none is named", () => {
    const was = refuses("a", { role: "leader", leader: "a", term: 4 });
    const unreachable = "unreachable|connection refused";
    expect(statesOf(was, leads("b", 5), follows("c", "a", 4))).toMatchObject({ a: unreachable });
    expect(statesOf(was, stands("b", 5), stands("c", 5))).toMatchObject({ a: unreachable });
  });

  it("runs if another is in contact with it", () => {
    const a = refuses("a");
    expect(statesOf(a, leads("b", 4, { contacts: "ac" }), follows("c", "b", 4))).toMatchObject({
      a: "running|connection refused, but n-b is in contact with it",
    });
  });

  it("runs if it still replies to the leader, and not because its connection is open", () => {
    const a = refuses("a", { silent: { text: "no answer in time" }, since: 5_000 });
    const stateBy = (replied: LastReplies): unknown =>
      statesOf(a, leads("b", 4, { contacts: "ac", replied }), follows("c", "b", 4))["a"];
    expect(stateBy(new Map())).toBe("unreachable|no answer in time");
    expect(stateBy(new Map([["a", { after: 4_000, by: NOW - 2_000 }]]))).toBe(
      "unreachable|no answer in time",
    );
    expect(stateBy(new Map([["a", { after: 8_500, by: 9_000 }]]))).toBe(
      "running|no answer in time, but n-b is in contact with it",
    );

    // Its process is frozen, or it is cut off; etcd 3.5 keeps the connection.
    expect(stateBy(new Map([["a", { after: 4_000, by: 5_000 }]]))).toBe(
      "inactive|no answer in time",
    );
  });

  it("is lost to the leader, but not known to be down, while a follower keeps its connection", () => {
    const a = refuses("a", { silent: { text: "no answer in time" }, since: 5_000 });
    const replied = new Map([["a", { after: 4_000, by: 5_000 }]]);
    const b = leads("b", 4, { contacts: "ac", replied });
    const facts = memberFactsOf(a, [a, b, follows("c", "b", 4, { contacts: "ab" })], NOW);
    expect([facts.isLostToLeader, facts.condition]).toEqual([true, undefined]);
  });

  it("may be cut off together with those that are in contact with it", () => {
    const late = { silent: { text: "no answer in time" } };
    const b = stands("b", 4, { contacts: "a", since: NOW - 100 });
    expect(statesOf(refuses("a", late), b, refuses("c", late))).toMatchObject({
      a: "unreachable|no answer in time",
    });
  });

  it("may run if a leader lost contact with it and with a majority", () => {
    const late = { silent: { text: "no answer in time" } };
    const alone = leads("b", 4, { contacts: "" });
    expect(statesOf(refuses("a", late), alone, refuses("c", late))).toMatchObject({
      a: "unreachable|no answer in time",
    });
  });

  it.each<[string, readonly MemberReport[]]>([
    ["the leader has", [leads("b", 4, { contacts: "c" }), follows("c", "b", 4)]],
    ["a majority has", [stands("b", 4, { contacts: "c" }), stands("c", 4, { contacts: "b" })]],
  ])("is down if %s lost contact with it", (_who, others) => {
    const silent = "no answer in time";
    expect(statesOf(refuses("a", { silent: { text: silent } }), ...others)).toMatchObject({
      a: `inactive|${silent}`,
    });
  });

  it("may run if a minority lost contact with it, but not if nobody listens there either", () => {
    const alone = stands("c", 9, { contacts: "" });
    const late = { silent: { text: "no answer in time" } };

    expect(statesOf(refuses("a", late), refuses("b", late), alone)).toEqual({
      a: "unreachable|no answer in time",
      b: "unreachable|no answer in time",
      c: "candidate|isolated",
    });

    expect(statesOf(refuses("a"), refuses("b"), alone)).toEqual({
      a: "inactive|connection refused",
      b: "inactive|connection refused",
      c: "candidate",
    });
  });

  it("is down if the last other member that runs lost contact with it", () => {
    const frozen = refuses("c", { silent: { text: "no answer in time" } });
    expect(statesOf(stands("a", 9, { contacts: "" }), refuses("b"), frozen)).toEqual({
      a: "candidate",
      b: "inactive|connection refused",
      c: "inactive|no answer in time",
    });
  });

  it("is not judged by contacts that could not be read again", async () => {
    const b = leads("b", 4);
    const reader = createMetricsReader({ now: () => NOW, after: () => () => {} }, () => 0);
    const stateAfter = async (status: number): Promise<unknown> => {
      await reader.read({ request: () => Promise.resolve(ok({ status, text: "" })) }, b.status!);
      return statesOf(refuses("a"), { ...b, metrics: reader.latest() })["a"];
    };
    expect(await stateAfter(200)).toBe("inactive|connection refused");
    expect(await stateAfter(503)).toBe("unreachable|connection refused");
    expect(await stateAfter(200)).toBe("inactive|connection refused");
  });

  it("is judged by contacts that were read since, and by no older ones", () => {
    const since = NOW + 1;
    expect(statesOf(refuses("a", { since }), leads("b", 4, { contacts: "" }))).toMatchObject({
      a: "unreachable|connection refused",
    });
  });
});

describe("a member that answers without a leader", () => {
  it("is isolated if others have long had one, in whatever term it stands", () => {
    const others = [leads("a", 4), follows("b", "a", 4)];
    expect(statesOf(...others, stands("c", 12))).toMatchObject({ c: "candidate|isolated" });
    expect(statesOf(...others, stands("c", 12, { since: 8_000 }))).toMatchObject({
      c: "candidate",
    });
  });

  it("is isolated if the leader is known by others' word alone", () => {
    expect(statesOf(refuses("a"), follows("b", "a", 4), stands("c", 12))).toMatchObject({
      c: "candidate|isolated",
    });
  });

  it("is not isolated while all elect, and may be if that takes long", () => {
    const all = (since: number): readonly MemberReport[] => [
      stands("a", 4, { contacts: "bc", since }),
      stands("b", 4, { contacts: "ac", since }),
      stands("c", 4, { contacts: "ab", since }),
    ];
    expect(statesOf(...all(NOW - 2_000))).toMatchObject({ a: "candidate", c: "candidate" });
    const state =
      "candidate|unreachable|no member has a leader: they may be cut off from each other";
    expect(statesOf(...all(NOW - 4_000))).toEqual({ a: state, b: state, c: state });
  });

  it("is isolated like all others if none has contact with another", () => {
    const all = ["a", "b", "c"].map((id) => stands(id, 4, { contacts: "" }));
    const state = "candidate|isolated";
    expect(statesOf(...all)).toEqual({ a: state, b: state, c: state });
  });

  it("has no role that it did not report", () => {
    expect(statesOf(member("a", { term: 4, leader: "" }))).toEqual({
      a: "running|it knows no leader",
    });
  });
});

it("two lead only if the older one says so after the newer one was seen", () => {
  const newer = { ...leads("b", 5), leaderSince: 9_800 };
  expect(statesOf({ ...leads("a", 4), askedAt: 9_400 }, newer)).toEqual({
    a: "running|it has not responded since the new leader was elected",
    b: "leader",
  });
  expect(statesOf({ ...leads("a", 4), askedAt: 9_900 }, newer)).toEqual({
    a: "leader",
    b: "leader",
  });
});

it("a learner that has not joined shows its peer address and what it has of the log", () => {
  const progress = new Map([["d", { match: 7 }]]);
  const learner = refuses("d", { silent: { text: "it has not joined yet" }, learner: true });
  const reports = [leads("a", 4, { progress, contacts: "" }), learner];
  expect(nodeOf(memberFactsOf(learner, reports, NOW))).toMatchObject({
    addr: "http://d:2380",
    state: "inactive|learner|it has not joined yet",
    raft: { matchIndex: 7 },
  });
});

describe("a leader's counters", () => {
  it("say when each member replied last, since it has led in this term", () => {
    const reading = (at: number, bytes: number, term = 4): Parameters<typeof lastRepliesIn>[0] => ({
      at,
      status: { id: "b", role: "leader", leader: "b", term, commitIndex: 9, lastApplied: 9 },
      contacts: new Set("a"),
      receivedBytes: new Map([["a", bytes]]),
    });

    const first = {
      ...reading(1_000, 50),
      lastReplies: lastRepliesIn(reading(1_000, 50), undefined),
    };

    expect(first.lastReplies.get("a")).toEqual({ after: -Infinity, by: 1_000 });
    const second = { ...reading(2_000, 60), lastReplies: lastRepliesIn(reading(2_000, 60), first) };
    expect(second.lastReplies.get("a")).toEqual({ after: 1_000, by: 2_000 });
    expect(lastRepliesIn(reading(9_000, 60), second).get("a")).toEqual({ after: 1_000, by: 2_000 });
    expect(lastRepliesIn(reading(9_000, 70, 5), second).get("a")?.after).toBe(-Infinity);
  });
});

it("the metrics of a new leader are read at once, and then every 6 s", () => {
  const isDue = (metricsAskedAt: number): boolean => {
    const leader = { ...leads("a", 4), leaderSince: 9_000, metricsAskedAt };
    return areMetricsDue(leader, [leader], NOW);
  };
  expect([8_900, 9_000].map(isDue)).toEqual([true, false]);
});

describe("members that come back one after the other", () => {
  const survivor = stands("a", 60, { contacts: "" });
  const frozen = member("c", { silent: { text: "no answer" }, since: 500 });
  const thawed = { ...leads("b", 32, { contacts: "" }), backAt: NOW - 100, leaderSince: NOW - 100 };

  it("don't make the last one down", () => {
    expect(statesOf(survivor, thawed, frozen)["c"]).toBe("unreachable|no answer");
    expect(statesOf(survivor, { ...thawed, backAt: 5_000 }, frozen)["c"]).toBe(
      "inactive|no answer",
    );
  });

  it("don't make the one that stayed cut off", () => {
    const restarted = (id: string) => ({ ...stands(id, 4, { since: NOW }), backAt: NOW - 100 });
    expect(statesOf(survivor, restarted("b"), restarted("c"))["a"]).toBe("candidate");
    expect(statesOf(survivor, thawed, restarted("c"))["a"]).toBe("candidate");
  });
});
