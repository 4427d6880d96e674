import { expect, it } from "vitest";
import { reportsOf } from "#tests/support/exporter-stream.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { EventMessage, Message } from "#viewer/core/protocol/index.ts";
import { EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { type LeaderTerm, Replies } from "./replies.ts";

const EXCHANGE: readonly Message[] = [
  { type: "event", source: "a", target: "b", details: "heartbeat", payload: { term: 1 } },
  { type: "event", source: "b", target: "a", details: "heartbeat-reply", payload: { term: 1 } },
];

function list(members: string): readonly Message[] {
  const origin = { kind: "pfsd", exporters: ["a:1", "b:1"] };
  return [{ type: "state", nodes: reportsOf(members), origin }];
}

/** The messages of each millisecond. */
type Script = Readonly<Record<number, readonly Message[]>>;

/** The running members with a role, after the script. */
function shownAfter(script: Script, replies = new Replies()): readonly string[] {
  let cluster = EMPTY_CLUSTER;
  for (const [ms, messages] of Object.entries(script)) {
    const at = instant(Number(ms));
    for (const message of messages) {
      for (const each of replies.interpret(message, at, cluster)) {
        cluster = reduce(cluster, each, at);
      }
    }
  }

  return [...cluster.nodes.values()]
    .filter(({ role, isInactive }) => role !== "unknown" && !isInactive)
    .map(({ uuid }) => uuid);
}

it("keeps a member that has just answered when its exporter goes out of reach", () => {
  const answered = { 0: list("a:current|leader:1 b:follower:1"), 100: EXCHANGE };
  const missed = list("a:current|leader:1 b:unknown|unreachable");
  expect(shownAfter({ ...answered, 1_000: missed })).toEqual(["a", "b"]);
  expect(shownAfter({ ...answered, 2_100: missed })).toEqual(["a"]);
});

it("doesn't revive a dead member for its last replies", () => {
  const dead = list("a:current|leader:1 b:inactive");
  expect(shownAfter({ 0: dead, 1_500: EXCHANGE })).toEqual(["a"]);
  expect(shownAfter({ 0: dead, 2_500: EXCHANGE })).toEqual(["a", "b"]);
});

it("waits for other reports before it shows a leader that only replies prove", () => {
  const first = { 0: list("a:unknown b:current|follower:1"), 100: EXCHANGE };
  expect(shownAfter(first)).toEqual(["b"]);
  expect(shownAfter({ ...first, 700: EXCHANGE })).toEqual(["a", "b"]);
});

function event(
  source: string,
  details: string,
  target: string,
  more: Partial<EventMessage> = {},
): readonly Message[] {
  return [{ type: "event", source, target, details, ...more }];
}

/** What is noted of a, which leads b in term 1, after the script. */
function leadershipAfter(script: Script): LeaderTerm | undefined {
  const replies = new Replies();
  shownAfter({ 0: list("a:current|leader:1 b:follower:1"), ...script }, replies);
  return replies.terms.get("a");
}

it("notes the first candidate that the leader answers", () => {
  const leadership = leadershipAfter({
    50: event("b", "request-vote-reply", "a"),
    80: event("a", "request-vote-reply", "c", { outcome: "dropped" }),
    100: event("a", "request-vote-reply", "b"),
    200: event("a", "request-vote-reply", "c"),
  });
  expect(leadership?.challenge).toMatchObject({ member: "b", time: { at: 100 } });
});

it("forgets that candidate if the leader still calls 500 ms later", () => {
  const challenged = { 100: event("a", "request-vote-reply", "b") };
  const call = event("a", "heartbeat", "b");
  expect(leadershipAfter({ ...challenged, 599: call })?.challenge?.member).toBe("b");
  expect(leadershipAfter({ ...challenged, 600: call })?.challenge).toBeUndefined();
});

it("keeps the times of the last three calls to a member", () => {
  const call = event("a", "heartbeat", "b");
  const leadership = leadershipAfter({ 100: call, 200: call, 300: call, 400: call });
  expect(leadership?.exchanges.get("b")?.calls).toEqual([200, 300, 400]);
});

it("ignores a call to an unknown node, and a call from a follower", () => {
  const leadership = leadershipAfter({
    100: event("a", "heartbeat", "x"),
    200: event("b", "heartbeat", "a"),
  });
  expect(leadership?.exchanges.size).toBe(0);
});

it("doesn't count a lost reply as an answer", () => {
  const lost = event("b", "heartbeat-reply", "a", { outcome: "dropped" });
  expect(leadershipAfter({ 100: EXCHANGE, 200: lost })?.answered?.at).toBe(100);
});

it("takes a reply with a higher term as a refusal", () => {
  const refusal = event("b", "heartbeat-reply", "a", { payload: { term: 2 } });
  expect(leadershipAfter({ 100: EXCHANGE, 200: refusal, 300: refusal })).toMatchObject({
    answered: undefined,
    refusal: { member: "b", at: 200 },
  });
});

it("notes that replies are reported, even while nobody leads", () => {
  const replies = new Replies();
  shownAfter({ 0: list("a:current|follower:1 b:follower:1"), 100: EXCHANGE }, replies);
  expect([replies.areReported, replies.terms.size]).toEqual([true, 0]);
});
