import { expect, it } from "vitest";
import { SocketLoad } from "./socket-load.ts";

/** What Chromium hands over in one turn of the event loop, at most. */
const TURN_LIMIT = 128_000;
const FRAME = 100;

interface Machine {
  readonly paintMs: number;
  readonly frameMs: number;
}

/** An event loop that paints, and then reads the frames that wait. */
function startPage({ paintMs, frameMs }: Machine) {
  let now = 0;
  let waiting = 0;
  let afterTurn: (() => void) | undefined;
  let measured = 0;
  let longestMs = 0;

  const load = new SocketLoad(
    () => now,
    (call) => {
      afterTurn = call;
      measured += 1;
    },
  );

  const turn = (perSecond: number): void => {
    const from = now;
    const frames = Math.floor(Math.min(waiting, TURN_LIMIT / FRAME));
    for (let frame = 0; frame < frames; frame += 1) {
      load.noteFrame(FRAME);
      now += frameMs;
    }

    now += paintMs;
    waiting += ((now - from) * perSecond) / 1_000 - frames;
    const call = afterTurn;
    afterTurn = undefined;
    call?.();

    const { overload } = load;
    longestMs = Math.max(longestMs, overload ? overload.to - overload.from : 0);
  };

  const run = (ms: number, perSecond: number): void => {
    const end = now + ms;
    for (let at = now; at < end; at = now) turn(perSecond);
  };

  return { load, run, seen: () => ({ now, waiting, measured, longestMs }) };
}

const FAST = { paintMs: 4, frameMs: 0.02 };
const SLOW = { paintMs: 150, frameMs: 0.1 };

it.each([
  ["a lecture on a slow machine", SLOW, 300],
  ["a busy exporter on a slow machine", SLOW, 3_000],
  ["a flood on a fast machine", FAST, 35_000],
])("sees no overload in %s", (_, machine, perSecond) => {
  const { run, seen } = startPage(machine);
  run(20_000, perSecond);

  expect(seen().longestMs).toBe(0);
});

it("sees no lasting overload in bursts that are read before the next", () => {
  const { run, seen } = startPage(FAST);
  for (let second = 0; second < 20; second += 1) {
    run(100, 250_000);
    run(900, 0);
  }

  expect(seen().waiting).toBeLessThan(1);
  expect(seen().longestMs).toBeLessThan(1_000);
});

it.each([
  ["reads", { paintMs: 4, frameMs: 0.3 }],
  ["paints", { paintMs: 300, frameMs: 0.01 }],
])("sees an overload until a page that %s slowly has caught up", (_, machine) => {
  const { load, run, seen } = startPage(machine);
  run(10_000, 10);
  run(5_000, 10_000);
  while (seen().waiting > 1_000) {
    expect(load.overload?.from).toBeLessThan(11_500);
    run(100, 10);
  }

  expect(seen().longestMs).toBeGreaterThan(9_000);
  run(2_000, 10);
  expect(load.overload).toBeUndefined();
});

it("seldom measures a calm stream", () => {
  const { run, seen } = startPage(FAST);
  run(60_000, 20);

  expect(seen().measured).toBeLessThan(20);
});
