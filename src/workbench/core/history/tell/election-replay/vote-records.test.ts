import { expect, it, vi } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { VoteRecords } from "./vote-records.ts";

function record() {
  const eventLog = createEventLog();
  const add = (at: number, details: string): void => {
    eventLog.appendEvent(instant(at), { type: "event", source: "a", target: "b", details });
  };
  return { eventLog, add, records: new VoteRecords(eventLog) };
}

const timesOf = (records: readonly { at: number }[]) => records.map(({ at }) => at);

it("reads each vote once, and returns the same list while only heartbeats come", () => {
  const { eventLog, add, records } = record();
  const eventAt = vi.spyOn(eventLog, "eventAt");
  add(1, "request-vote");
  const first = records.since(0);
  add(2, "heartbeat");
  expect(records.since(0)).toBe(first);

  add(3, "vote");
  expect(timesOf(records.since(0))).toEqual([1, 3]);
  expect(eventAt).toHaveBeenCalledTimes(2);
});

it("follows the instant in view, forwards and back", () => {
  const { eventLog, add, records } = record();
  for (const at of [1, 2, 3]) add(at, "request-vote");
  expect(timesOf(records.since(0))).toEqual([1, 2, 3]);
  expect(timesOf(records.since(2))).toEqual([2, 3]);
  expect(timesOf(records.since(0))).toEqual([1, 2, 3]);

  eventLog.cut(instant(1));
  add(5, "request-vote");
  add(6, "request-vote");
  expect(timesOf(records.since(0))).toEqual([1, 5, 6]);
});

it("joins nothing across a lost connection", () => {
  const { eventLog, add, records } = record();
  add(1, "request-vote");
  records.since(0);
  eventLog.appendNote(instant(2), {
    type: "connection",
    at: instant(2),
    state: "lost",
    sentence: "Lost.",
  });
  add(3, "vote-granted");
  expect(timesOf(records.since(0))).toEqual([3]);
});

it("keeps only the end of an endless election, and says from when its rounds are whole", () => {
  const { add, records } = record();
  for (let second = 0; second < 5_000; second += 1) add(second * 1_000, "request-vote");
  const kept = records.since(0);
  expect(kept).toHaveLength(2_000);
  expect(records.wholeFrom).toBe(kept[0]?.at);
});
