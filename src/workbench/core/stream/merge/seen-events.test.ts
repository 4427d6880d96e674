import { expect, it } from "vitest";
import { streamOf } from "#tests/support/exporter-stream.ts";
import { type EventMessage, SKEW_MS } from "#viewer/core/protocol/index.ts";
import { SeenEvents } from "./seen-events.ts";

const a = streamOf("a:current|leader b:follower");
const b = streamOf("a:leader b:current|follower");
const BEAT: EventMessage = { type: "event", source: "a", target: "b", details: "heartbeat" };

it("shows an event as often as one exporter reports it, whichever comes first", () => {
  const seen = new SeenEvents(0);
  const areNew = [a, a, b, b, b, a].map((stream, at) => seen.add(BEAT, stream, at));
  expect(areNew).toEqual([true, true, false, false, true, false]);
});

it.each([
  ["an id", { ...BEAT, id: "7" }, false],
  ["no id", BEAT, true],
])("whether a much later copy of an event with %s is a new event", (_, event, isNew) => {
  const seen = new SeenEvents(0);
  seen.add(event, a, 0);
  expect(seen.add(event, b, 2 * SKEW_MS)).toBe(isNew);
});

it.each([{ id: "8" }, { target: "c" }, { details: "request-vote" }, { payload: { term: 2 } }])(
  "tells events apart that differ in %j",
  (difference) => {
    const seen = new SeenEvents(0);
    seen.add(BEAT, a, 0);
    expect(seen.add({ ...BEAT, ...difference }, b, 1)).toBe(true);
  },
);

it("takes no event from before an exporter connected for a copy of its own", () => {
  const late = Object.assign(streamOf("c:current|follower"), { openedAt: 500 });
  const seen = new SeenEvents(0);
  seen.add(BEAT, a, 0);
  expect(seen.add(BEAT, late, 600)).toBe(true);
});

it("forgets an event after two generations, and says since when it remembers all", () => {
  const seen = new SeenEvents(0);
  seen.add(BEAT, a, 0);
  seen.add({ ...BEAT, id: "1" }, a, 60_000);
  expect([seen.has(BEAT), seen.completeSince]).toEqual([true, 0]);
  seen.add({ ...BEAT, id: "2" }, a, 120_000);
  expect([seen.has(BEAT), seen.completeSince]).toEqual([false, 60_000]);
});
