import { expect, it } from "vitest";
import { instant } from "../base/index.ts";
import { createEventLog } from "./event-log.ts";

it("a larger capacity brings no dropped record back", () => {
  const eventLog = createEventLog(1_024);
  const fill = (to: number): void => {
    for (let at = eventLog.next; at < to; at += 1) {
      eventLog.appendEvent(instant(at), {
        type: "event",
        source: "a",
        target: "b",
        details: "heartbeat",
      });
    }
  };

  fill(5_000);
  eventLog.setCapacity(4_096);
  fill(5_001);
  expect(eventLog.first).toBe(5_000 - 1_024);
  expect(eventLog.eventAt(eventLog.first)?.at).toBe(5_000 - 1_024);
  fill(20_000);
  expect(eventLog.first).toBe(20_000 - 4_096);
  expect(eventLog.eventAt(eventLog.first)?.at).toBe(20_000 - 4_096);
});
