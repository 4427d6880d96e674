import { expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { writePast } from "#viewer/core/relay/index.ts";
import { createFakeSink } from "#tests/support/app/fake-sink.ts";
import type { Sink } from "./source.ts";
import { hasPast, sourceWithPast } from "./source-with-past.ts";

const START = 1_767_607_200_000;

/** A live source that the test sends from, opened a minute after `START`. */
function open() {
  let now = 0;
  let reopened = 0;
  let inner: Sink | undefined;
  const sink = createFakeSink();

  const source = sourceWithPast(
    {
      open(to) {
        inner = to;
        return { close: () => undefined, now: () => instant(now), retry: () => undefined };
      },
    },
    () => START + 60_000 + now,
    () => {
      reopened += 1;
    },
  ).open(sink);

  const send = (at: number, wire: string): void => {
    now = at;
    inner?.onFrame({ at: instant(at), wire });
  };

  const status = (at: number): void => inner?.onStatus({ type: "open", at: instant(at) });
  return { sink, source, send, status, reopenings: () => reopened };
}

const frames = [0, 20_000].map((at) => ({ at: instant(at), wire: `${at}` }));
const PAST = writePast({ start: START, now: instant(60_005), frames });

test("the history begins with the past, and the present follows it", () => {
  const { sink, source, send, status } = open();
  status(3);
  send(5, PAST);
  send(105, "new");
  expect(sink.statuses).toEqual([{ type: "open", at: 0 }]);

  expect(sink.frames).toEqual([
    { at: 0, wire: "0" },
    { at: 20_000, wire: "20000" },
    { at: 60_105, wire: "new" },
  ]);

  expect(source.now()).toBe(60_105);
  expect(source.startedAt?.()).toBe(START);
});

test("after a reconnection only the present is taken", () => {
  const { sink, send, status } = open();
  send(5, PAST);
  status(1_000);
  send(1_001, PAST);
  send(1_002, "new");
  expect(sink.frames.slice(2)).toEqual([{ at: 61_002, wire: "new" }]);
  expect(sink.instants).toEqual(sink.instants.toSorted((a, b) => a - b));
});

test("without a past it is a live source like any other", () => {
  const { sink, source, send } = open();
  send(7, "first");
  expect(sink.frames).toEqual([{ at: 7, wire: "first" }]);
  expect(source.startedAt?.()).toBe(START + 60_000);
  expect(["ws://a:1/?past", "ws://a:1/?past=1", "ws://a:1/"].map(hasPast)).toEqual([
    true,
    true,
    false,
  ]);
});

test("frames that come late and at once keep their times", () => {
  const { sink, source, send } = open();
  send(5, PAST);
  send(10, writePast({ start: START + 30_000, now: instant(30_010), frames, continues: true }));
  // One is older than the newest frame, and one comes from a clock that runs ahead.
  send(20, writePast({ start: START + 45_000, now: instant(20_000), frames, continues: true }));
  expect(sink.frames.slice(2).map(({ at }) => at)).toEqual([30_000, 50_000, 50_000, 65_000]);
  expect(source.now()).toBe(65_000);
});

test("the first frames may be older than a past that was empty", () => {
  const { sink, send } = open();
  send(5, writePast({ start: START + 60_005, now: instant(0), frames: [] }));
  send(10, writePast({ start: START, now: instant(60_010), frames, continues: true }));
  expect(sink.frames).toEqual(frames);
});

test("what later lines revise is cut off and replaced", () => {
  const { sink, send } = open();
  send(5, PAST);
  const again = [0, 1_000].map((at) => ({ at: instant(at), wire: `again ${at}` }));
  const past = { start: START + 5_000, now: instant(55_100), frames: again };
  send(100, writePast({ ...past, continues: true, revises: "since" }));
  expect(sink.cuts).toEqual([5_000]);
  expect(sink.frames.slice(2).map(({ at }) => at)).toEqual([5_000, 6_000]);
});

test("a past that is all new opens the source again, unless it is the first", () => {
  const { sink, send, reopenings } = open();
  const past = writePast({ start: START, now: instant(60_005), frames, revises: "all" });
  send(5, past);
  expect([sink.frames.length, reopenings()]).toEqual([2, 0]);
  send(9, past);
  expect([sink.frames.length, reopenings()]).toEqual([2, 1]);
});
