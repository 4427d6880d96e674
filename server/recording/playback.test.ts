import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { duration, instant } from "#viewer/core/base/index.ts";
import type { Frame } from "#viewer/core/protocol/index.ts";
import { type ManualClock, createManualClock } from "#tests/support/server/manual-clock.ts";
import { type FrameSchedule, createFrameSchedule, startPlayback } from "./playback.ts";

interface Played {
  readonly frames: (readonly [number, string])[];
  ended: number;
}

function playOn(clock: ManualClock, frames: readonly Frame[], loop: boolean): [Played, () => void] {
  const played: Played = { frames: [], ended: 0 };
  const schedule = createFrameSchedule(frames, { speed: 1, loop, start: duration(0) });
  const stop = startPlayback(schedule, clock, {
    onFrame: ({ wire }) => played.frames.push([clock.now(), wire]),
    onEnd: () => {
      played.ended += 1;
    },
  });
  return [played, stop];
}

const framesAt = (...times: readonly number[]): readonly Frame[] =>
  times.map((at) => ({ at: instant(at), wire: `at ${at}` }));

describe("a playback", () => {
  it("sends each frame at its time and ends once", () => {
    const clock = createManualClock();
    const [played] = playOn(clock, framesAt(0, 5, 5, 70), false);
    expect(played.frames).toEqual([[0, "at 0"]]);
    clock.advance(1_000);

    expect(played.frames.slice(1)).toEqual([
      [5, "at 5"],
      [5, "at 5"],
      [70, "at 70"],
    ]);

    expect(played.ended).toBe(1);
    expect(clock.waiting).toBe(0);
  });

  it("does not drift over a thousand passes", () => {
    const clock = createManualClock();
    const [played, stop] = playOn(clock, framesAt(0, 333.3), true);
    clock.advance(1_000 * 1_333.3);
    stop();
    expect(played.frames.at(-1)?.[0]).toBeCloseTo(1_333_300, 3);
    expect(played.frames).toHaveLength(2_001);
  });

  it("catches up with a short delay and keeps its times", () => {
    const clock = createManualClock();
    const [played] = playOn(clock, framesAt(100, 200, 1_900, 3_000), false);
    clock.sleep(1_950);
    expect(played.frames).toHaveLength(3);
    clock.advance(1_049);
    expect(played.frames).toHaveLength(3);
    clock.advance(2);
    expect(played.frames.at(-1)).toEqual([3_000, "at 3000"]);
  });

  it("goes on where it was when the machine slept", () => {
    const clock = createManualClock();
    const [played, stop] = playOn(clock, framesAt(0, 1_000, 2_000), true);
    clock.sleep(8 * 3_600_000);
    expect(played.frames.map(([, wire]) => wire)).toEqual(["at 0", "at 1000"]);
    clock.advance(1_000);
    expect(played.frames.at(-1)).toEqual([8 * 3_600_000 + 1_000, "at 2000"]);
    stop();
  });

  it("lets the process breathe in a crowd of frames, and loses none", () => {
    const clock = createManualClock();
    const [played] = playOn(clock, framesAt(...Array.from({ length: 10_000 }, () => 0)), false);
    expect(played.frames.length).toBeLessThan(10_000);
    clock.advance(0);
    expect(played.frames).toHaveLength(10_000);
    expect(played.ended).toBe(1);
  });

  it("is silent once it is stopped, even in the middle of a burst", () => {
    const clock = createManualClock();
    const sent: string[] = [];

    const schedule = createFrameSchedule(framesAt(1, 1, 1), {
      speed: 1,
      loop: true,
      start: duration(0),
    });

    const stop = startPlayback(schedule, clock, {
      onFrame: ({ wire }) => {
        sent.push(wire);
        stop();
      },
      onEnd: () => sent.push("end"),
    });

    clock.advance(10_000);
    expect(sent).toEqual(["at 1"]);
    expect(clock.waiting).toBe(0);
  });
});

const scheduledFrames = (...times: readonly number[]): readonly Frame[] =>
  times.map((at, index) => ({ at: instant(at), wire: `frame ${index}` }));

const first = (schedule: FrameSchedule, count: number): unknown[] =>
  Array.from({ length: count }, (_, n) => [schedule.dueAt(n), schedule.frame(n)?.wire]);

const THREE = scheduledFrames(10, 200, 5_000);

describe("a schedule", () => {
  it("keeps the recorded times, and ends", () => {
    const schedule = createFrameSchedule(THREE, { speed: 1, loop: false, start: duration(0) });
    expect(schedule.skippedCount).toBe(0);
    expect(first(schedule, 4)).toEqual([
      [10, "frame 0"],
      [200, "frame 1"],
      [5_000, "frame 2"],
      [undefined, undefined],
    ]);
  });

  it("divides them by the speed", () => {
    const schedule = createFrameSchedule(THREE, { speed: 4, loop: false, start: duration(0) });
    expect([0, 1, 2].map((n) => schedule.dueAt(n))).toEqual([2.5, 50, 1_250]);
  });

  it("begins at the start, a frame at that instant included, and loops the whole", () => {
    const schedule = createFrameSchedule(THREE, { speed: 2, loop: true, start: duration(200) });
    expect(schedule.skippedCount).toBe(1);

    expect(first(schedule, 6)).toEqual([
      [0, "frame 1"],
      [2_400, "frame 2"],
      // The next pass begins a second of the recording after its last frame.
      [2_905, "frame 0"],
      [3_000, "frame 1"],
      [5_400, "frame 2"],
      [5_905, "frame 0"],
    ]);
  });

  it("lets a single frame loop at a pace that one can follow", () => {
    const schedule = createFrameSchedule(scheduledFrames(0), {
      speed: 1,
      loop: true,
      start: duration(0),
    });
    expect([0, 1, 2, 1_000_000].map((n) => schedule.dueAt(n))).toEqual([0, 1_000, 2_000, 1e9]);
  });

  it("never runs backwards, and plays the frames round and round", async () => {
    const gaps = fc.array(fc.nat(10_000), { minLength: 1, maxLength: 20 });
    await fc.assert(
      fc.property(gaps, fc.double({ min: 0, max: 1, noNaN: true }), (lengths, part) => {
        let at = 0;
        const times = lengths.map((gap) => {
          at += gap;
          return at;
        });

        const frames = scheduledFrames(...times);
        const start = duration(Math.floor(part * at));
        const schedule = createFrameSchedule(frames, { speed: 1, loop: true, start });
        const skipped = schedule.skippedCount;
        for (let n = 0; n < 3 * frames.length; n += 1) {
          expect(schedule.frame(n)).toBe(frames[(skipped + n) % frames.length]);
          expect(schedule.dueAt(n + 1)).toBeGreaterThanOrEqual(schedule.dueAt(n) ?? NaN);
        }
      }),
    );
  });
});
