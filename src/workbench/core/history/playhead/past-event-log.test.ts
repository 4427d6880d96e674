import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { createPastEventLog } from "./past-event-log.ts";

it("still knows when the last record came, if that one is forgotten itself", () => {
  const eventLog = createEventLog(1_024);
  for (let n = 1; n <= 1_028; n += 1) {
    eventLog.appendEvent(instant(n), { type: "event", source: "a", target: "b", details: "x" });
  }
  const past = createPastEventLog(eventLog);
  past.moveTo(eventLog.from);
  expect([past.next, past.lastAt]).toEqual([eventLog.first, eventLog.from]);
  expect(eventLog.from).toBeGreaterThan(0);
});
