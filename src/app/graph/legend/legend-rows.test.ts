import { expect, it, test } from "vitest";
import { instant } from "../../../core/base/index.ts";
import type { Scene } from "../../../core/picture/scene/index.ts";
import { createEventLog } from "../../../core/stream/event-log/index.ts";
import { LEGEND_LIMIT, legendRows, recentKinds } from "./legend-rows.ts";

function seen(...words: string[]) {
  const eventLog = createEventLog();
  for (const details of words) {
    eventLog.appendEvent(instant(0), { type: "event", source: "a", target: "b", details });
  }
  return eventLog;
}

test("a reply follows its request, though another kind was seen between them", () => {
  const rows = legendRows(seen("heartbeat", "gossip", "heartbeat-reply", "heartbeat"));
  expect(rows).toEqual([
    { kind: "heartbeat", count: 2 },
    { kind: "heartbeat-reply", count: 1 },
    { kind: "gossip", count: 1 },
  ]);
});

test("a reply that is seen before its request still follows it", () => {
  const rows = legendRows(seen("vote-reply", "vote"));
  expect(rows.map((row) => row.kind)).toEqual(["vote", "vote-reply"]);
});

test("names of an object's own properties are kinds like any other", () => {
  const rows = legendRows(seen("__proto__", "constructor"));
  expect(rows.map((row) => row.kind)).toEqual(["__proto__", "constructor"]);
});

test("an exporter that invents a kind for each message does not make the list endless", () => {
  const words = Array.from({ length: LEGEND_LIMIT + 50 }, (_, number) => `word-${number}`);
  expect(legendRows(seen(...words))).toHaveLength(LEGEND_LIMIT);
});

test("the protocol's own kinds are listed, however many others were seen before", () => {
  const words = Array.from({ length: 5_000 }, (_, number) => `word-${number}`);
  const rows = legendRows(seen(...words, "install-snapshot"));
  expect(rows).toHaveLength(LEGEND_LIMIT + 2);
  expect(rows.slice(-2)).toEqual([
    { kind: "other words", count: 904 },
    { kind: "install-snapshot", count: 1 },
  ]);
});

it("lists elections first, and all replies as one entry", () => {
  const eventLog = seen("heartbeat-reply", "heartbeat", "VoteGranted", "RequestVote");
  expect(recentKinds(eventLog, instant(2))).toEqual({
    kinds: [
      ["request-vote", "RequestVote"],
      ["vote-granted", "vote-granted"],
      ["heartbeat", "heartbeat"],
    ],
    hasReplies: true,
    hasLost: false,
  });
});

it("names six unknown texts, and gives the rest one entry, for three seconds", () => {
  const eventLog = seen("a-reply", "write", ..."bcdefgh".split(""));
  expect(
    recentKinds(eventLog, instant(3_000))
      .kinds.map(([, word]) => word)
      .join(" "),
  ).toBe("write f e d c b a other");
  expect(recentKinds(eventLog, instant(3_001)).kinds).toEqual([]);
});

it("names an earlier message only while its arrow has a colour or a cross", () => {
  const eventLog = seen("request-vote", "heartbeat", "write");
  const arrow = (kind: string, state: string) => ({ kind, state }) as Scene["arrows"][number];
  const arrows = [
    arrow("request-vote", "unused"),
    arrow("heartbeat", "used"),
    arrow("write", "lost"),
  ];
  expect(recentKinds(eventLog, instant(5_000), arrows)).toEqual({
    kinds: [["heartbeat", "heartbeat"]],
    hasReplies: false,
    hasLost: true,
  });
});

it("names only what still flies once the arrows have gone", () => {
  const eventLog = seen("heartbeat");
  expect(recentKinds(eventLog, instant(500), []).kinds).toHaveLength(1);
  expect(recentKinds(eventLog, instant(1_000), []).kinds).toEqual([]);
});

it("lists rare kinds before routine ones", () => {
  const { kinds } = recentKinds(seen("heartbeat", "append-entries", "timeout-now"), instant(2));
  expect(kinds.map(([look]) => look)).toEqual(["timeout-now", "append-entries", "heartbeat"]);
});
