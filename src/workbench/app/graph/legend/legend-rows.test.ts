import { expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { LEGEND_LIMIT, legendRows } from "./legend-rows.ts";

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
