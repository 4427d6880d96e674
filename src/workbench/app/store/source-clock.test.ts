import { expect, test } from "vitest";
import { OwnDelay, instant, ok } from "#viewer/core/base/index.ts";
import { SourceClock } from "./source-clock.ts";

const NOW = 1_800_000_000_000;

/** `frames`: when each arrives, and its `ts` from `start` on. */
function datesOf(start: number, frames: readonly (readonly [number, number])[]): number[] {
  let arrival = 0;
  const clock = new SourceClock(() => NOW + arrival);
  return frames.map(([at, ts]) => {
    arrival = at;
    const message = { type: "state", nodes: [], ts: start + ts } as const;
    return clock.date({ at: instant(at), wire: "" }, [ok(message)]).at;
  });
}

const ON_TIME = [0, 1_000, 2_000, 3_000].map((at) => [at, at] as const);

test.each([
  ["that is right", NOW],
  ["that is an hour off", NOW - 3_600_000],
])("frames that waited for a busy tab are dated by a clock %s", (_, start) => {
  const late = [
    [20_000, 3_200],
    [20_059, 5_000],
    [20_100, 20_050],
  ] as const;
  expect(datesOf(start, [...ON_TIME, ...late]).slice(4)).toEqual([3_200, 5_000, 20_100]);
});

test("a recording that is played at half its speed is dated by its arrival", () => {
  const frames = Array.from({ length: 20 }, (_, index) => [index * 500, index * 250] as const);
  expect(datesOf(NOW - 86_400_000, frames)).toEqual(frames.map(([at]) => at));
});

test("a clock that is set back, or that has paused, dates nothing wrongly for long", () => {
  expect(datesOf(NOW, [...ON_TIME, [4_000, -60_000], [5_000, -59_000]]).slice(4)).toEqual([
    4_000, 5_000,
  ]);
  const paused = [0, 1_000, 2_000, 3_000].map((ms) => [60_000 + ms, 4_000 + ms] as const);
  expect(datesOf(NOW, [...ON_TIME, ...paused]).slice(6)).toEqual([62_000, 63_000]);
});

test("a backlog that grows without a stall, and then stays, is not taken for the present", () => {
  const growing = Array.from({ length: 60 }, (_, i) => [3_000 + i * 600, 3_000 + i * 100] as const);
  const steady = Array.from({ length: 60 }, (_, i) => [39_000 + i * 100, 9_000 + i * 100] as const);
  expect(datesOf(NOW, [...ON_TIME, ...growing, ...steady]).at(-1)).toBe(14_900);
});

test("a backlog that grows after a stall is not taken for the present either", () => {
  const growing = Array.from({ length: 50 }, (_, i) => [9_000 + i * 600, 3_100 + i * 100] as const);
  const steady = Array.from({ length: 60 }, (_, i) => [39_000 + i * 100, 8_100 + i * 100] as const);
  expect(datesOf(NOW, [...ON_TIME, ...growing, ...steady]).at(-1)).toBe(14_000);
});

test.each([6_000, 3_600_000])(
  "our clock, set %i ms forward, leaves no frame late for long",
  (jump) => {
    let now = 0;
    const delay = new OwnDelay(() => now);
    const clock = new SourceClock(() => NOW + now, delay);
    let lateMs = 0;
    for (let sent = 0; sent < 10_000; sent += 500) {
      // The page takes the jump for sleep, but the source's clock goes on as before.
      now = sent < 5_000 ? sent : sent + jump;
      delay.tick();
      const message = { type: "state", nodes: [], ts: NOW + sent } as const;
      lateMs = now - clock.date({ at: instant(now), wire: "" }, [ok(message)]).at;
    }

    expect(lateMs).toBe(0);
  },
);
