import { expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { peersOf } from "./Peers.tsx";

function seen(...pairs: readonly (readonly [string, string])[]) {
  const eventLog = createEventLog();
  for (const [source, target] of pairs) {
    eventLog.appendEvent(instant(0), { type: "event", source, target, details: "x" });
  }
  return eventLog;
}

test("messages are counted in both directions, and the busiest peer is first", () => {
  const eventLog = seen(["a", "b"], ["a", "c"], ["c", "a"], ["b", "c"]);
  expect(peersOf(eventLog, "a")).toEqual([
    { uuid: "c", sent: 1, received: 1 },
    { uuid: "b", sent: 1, received: 0 },
  ]);
});

test("a message to itself counts once as sent and once as received", () => {
  expect(peersOf(seen(["a", "a"]), "a")).toEqual([{ uuid: "a", sent: 1, received: 1 }]);
});

test("an unknown node has no peers, and does not become known", () => {
  const eventLog = seen(["a", "b"]);
  expect(peersOf(eventLog, "z")).toEqual([]);
  expect(eventLog.uuids.find("z")).toBeUndefined();
});
