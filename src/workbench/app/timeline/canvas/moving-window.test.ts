import { expect, it } from "vitest";
import { spanOf, windowPlacing } from "#workbench/core/picture/axis/time-window.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { type TimelineSituation, MovingWindow, RedrawInterval } from "./moving-window.ts";
import { createTimelineState } from "./timeline-state.ts";
import { EventLogHistory } from "#workbench/core/history/intake/index.ts";

const COLUMNS = 1_000;

function opened(hasNow = true) {
  const state = createTimelineState(new EventLogHistory(createEventLog()));
  const moving = new MovingWindow(() => state);

  const at = (liveTime: number, playheadTime?: number): TimelineSituation => ({
    bounds: { from: 0, to: liveTime },
    liveTime,
    playheadTime,
    columns: COLUMNS,
    hasNow,
  });

  return { state, moving, at };
}

it("shows all of a young source, and later the last minute, up to the present", () => {
  const { moving, at } = opened();
  expect(moving.at(at(3_000))).toEqual(windowPlacing(-2_000, 0, 5_000));
  expect(moving.at(at(20_000))).toEqual(windowPlacing(0, 0, 20_000));
  expect(moving.at(at(600_000))).toEqual(windowPlacing(540_000, 0, 60_000));
  // Less than a pixel: the same picture.
  expect(moving.at(at(600_010))).toEqual(moving.at(at(600_001)));
});

it("moves only by whole columns while it follows", () => {
  const { moving, at } = opened();
  const ends = new Set(Array.from({ length: 600 }, (_, n) => moving.at(at(100_000 + n)).to));
  expect(ends.size).toBeLessThanOrEqual(11);
  for (const end of ends) expect(end % 60).toBe(0);
});

it("stands still once the viewer looks back, until the picture is live again", () => {
  const { moving, at } = opened();
  moving.at(at(20_000));
  const paused = moving.at(at(20_900, 20_900));
  expect(paused.to).toBeCloseTo(20_900, -2);
  expect(moving.at(at(40_000, 20_900))).toEqual(paused);
  expect(moving.at(at(40_000, 3_000))).toEqual(paused);
  expect(moving.at(at(50_000))).toEqual(windowPlacing(0, 0, 50_000));
});

it("stays where the viewer put it, in the past, until the picture is live again", () => {
  const { moving, at } = opened();
  moving.at(at(600_000));
  moving.set(windowPlacing(100_000, 0, 50_000), 600_000);
  expect(moving.at(at(605_000)).from).toBe(100_000);
  expect(moving.at(at(610_000, 120_000)).from).toBe(100_000);
  expect(moving.at(at(620_000))).toEqual(windowPlacing(570_000, 0, 50_000));
});

it("stands still where the viewer zooms in the past, with the present in view", () => {
  const { moving, at } = opened();
  moving.at(at(30_000, 10_000));
  const zoomed = windowPlacing(5_000, 0, 26_000);
  moving.set(zoomed, 30_000);
  expect(moving.at(at(30_500, 10_000))).toEqual(zoomed);
  moving.set(zoomed, 30_500, true);
  expect(moving.at(at(60_000, 10_000))).toEqual(zoomed);
});

it("goes with the instant that is shown while that is played", () => {
  const { moving, at } = opened();
  moving.set(windowPlacing(100_000, 0, 50_000), 600_000);
  for (let playhead = 120_000; playhead < 400_000; playhead += 1_000) {
    const { from, to } = moving.at(at(600_000, playhead));
    expect(from).toBeLessThanOrEqual(playhead);
    expect(to).toBeGreaterThanOrEqual(playhead);
  }
});

it("that shows all goes on showing all, and is not fitted again for each message", () => {
  const { moving, at } = opened();
  moving.at(at(100_000));
  moving.set(windowPlacing(-5_000, 0, 110_000), 100_000, true);
  const spans = new Set<number>();
  for (let present = 100_000; present < 200_000; present += 100) {
    const { from, to } = moving.at(at(present));
    expect(from).toBeLessThanOrEqual(0);
    expect(to).toBeGreaterThanOrEqual(present);
    spans.add(to - from);
  }

  expect(spans.size).toBeLessThan(12);
});

it("shows all of a recording while it is read, until the viewer moves it", () => {
  const { moving, at } = opened(false);
  for (const read of [20_000, 74_000, 3_600_000]) {
    const { from, to } = moving.at(at(read, 0));
    expect([from < 0, to > read]).toEqual([true, true]);
  }
  moving.set(windowPlacing(1_000, 0, 5_000), 3_600_000);
  expect(moving.at(at(3_600_000, 2_000))).toEqual(windowPlacing(1_000, 0, 5_000));
});

it("moves to an incident that is out of view, and is longer only if it must be", () => {
  const { moving, at } = opened();
  const past = at(600_000, 590_000);
  const before = moving.at(past);
  moving.showRange({ begin: 580_000, end: 595_000 }, past);
  expect(moving.at(past)).toEqual(before);
  moving.showRange({ begin: 300_000, end: 310_000 }, past);
  expect(spanOf(moving.at(past))).toBeCloseTo(60_000);
  expect(moving.at(past).from).toBeLessThan(300_000);
  moving.showRange({ begin: 100_000, end: 300_000 }, past);
  expect(spanOf(moving.at(past))).toBeGreaterThan(200_000);
});

it("moves once a second while live, and sleeps while nothing that is seen moves", () => {
  const { at } = opened();
  const window = windowPlacing(0, 0, 180_000);
  const live = new RedrawInterval();
  live.next(1_000, window, at(30_000));
  expect(live.next(2_000, window, at(31_000))).toBe(1_000);
  expect(live.next(3_000, window, at(31_000))).toBeUndefined();

  // A simulation, ten times as fast as real time; and the present far outside.
  expect(live.next(4_000, window, at(41_000))).toBe(100);
  expect(live.next(5_000, window, at(190_000))).toBeUndefined();

  // What is shown stands, and the present goes by.
  const past = new RedrawInterval();
  past.next(1_000, window, at(30_000, 10_000));
  expect(past.next(2_000, window, at(31_000, 10_000))).toBe(1_000);
  expect(past.next(3_000, window, at(31_000, 10_000))).toBeUndefined();

  // What is shown goes ten times as fast as real time.
  expect(past.next(4_000, window, at(31_000, 20_000))).toBe(40);
});
