import { describe, expect, it } from "vitest";
import { spanOf, windowPlacing } from "#workbench/core/picture/axis/time-window.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { runCommand, commandOfKey } from "./timeline-commands.ts";
import { createTimelineState, renameChosenMarker } from "./timeline-state.ts";
import { EventLogHistory } from "#workbench/core/history/intake/index.ts";

/** A timeline over ten minutes, with the keys as its only input. */
function opened() {
  const state = createTimelineState(new EventLogHistory(createEventLog()));
  const seeks: (number | "newest")[] = [];
  const loops: unknown[] = [];
  let window = windowPlacing(100_000, 0, 100_000);
  let playheadTime: number | undefined = 150_000;

  const press = (key: string, shift = false): void => {
    const gesture = commandOfKey({ key, shiftKey: shift });
    if (gesture === undefined) throw new Error(`${key} means nothing`);

    runCommand(gesture, {
      state,
      window,
      situation: {
        bounds: { from: 0, to: 600_000 },
        liveTime: 600_000,
        playheadTime,
        columns: 1_000,
        hasNow: true,
      },
      timeRange: state.timeRange,
      loop: undefined,
      show: (next) => {
        window = next;
      },
      seek: (at) => {
        playheadTime = at;
        seeks.push(at);
      },
      goLive: () => {
        seeks.push("newest");
        playheadTime = undefined;
      },
      setLoop: (loop) => loops.push(loop),
      onChange: () => undefined,
    });
  };

  return { state, seeks, loops, press, window: () => window };
}

describe("the keys", () => {
  it("move the instant by a hundredth of the window, with Shift by a tenth", () => {
    const { press, seeks } = opened();
    press("ArrowLeft");
    press("ArrowRight");
    press("ArrowRight", true);
    expect(seeks).toEqual([149_000, 150_000, 160_000]);
  });

  it("keep the instant in sight", () => {
    const { press, window } = opened();
    for (let n = 0; n < 30; n += 1) press("ArrowRight", true);
    expect(window().from).toBeGreaterThan(350_000);
    expect(spanOf(window())).toBeCloseTo(100_000, 6);
  });

  it("zoom around it, to the ends, and to all", () => {
    const { press, seeks, window } = opened();
    press("+");
    expect(spanOf(window())).toBeCloseTo(66_666.7, 1);
    expect((150_000 - window().from) / spanOf(window())).toBeCloseTo(0.5);
    press("-");
    expect(spanOf(window())).toBeCloseTo(100_000);
    press("*");
    expect(spanOf(window())).toBeGreaterThan(600_000);
    press("Home");
    press("End");
    expect(seeks).toEqual([0, "newest"]);
  });

  it("set markers, each with a name of its own, and go from one to the next", () => {
    const { press, seeks, state } = opened();
    press("m");
    press("ArrowRight", true);
    press("M");
    press("ArrowRight", true);

    expect(state.markers).toEqual([
      { at: 150_000, name: "1" },
      { at: 160_000, name: "2" },
    ]);

    seeks.length = 0;
    press("[");
    press("[");
    press("[");
    press("]");
    expect(seeks).toEqual([160_000, 150_000, 160_000]);
  });

  it("mark a time range, and repeat, show or clear it", () => {
    const { press, state, loops, window } = opened();
    press("b");
    press("ArrowRight", true);
    const marked = { begin: 150_000, end: 160_000 };
    expect(state.timeRange).toEqual(marked);
    press("b");
    press("ArrowRight", true);
    expect(state.timeRange).toEqual(marked);
    press("l");
    press("Enter");
    expect(loops).toEqual([marked]);
    expect(spanOf(window())).toBeLessThan(11_000);
    expect(window().from).toBeGreaterThan(145_000);

    // It is still marked: it can be shared.
    expect(state.timeRange).toEqual(marked);
    press("Escape");
    expect(state.timeRange).toBeUndefined();
    press("Escape");
    expect(loops).toEqual([marked, undefined]);
  });

  it("are no others", () => {
    for (const key of ["a", "Tab", " ", "__proto__", "constructor", "5"]) {
      expect(commandOfKey({ key })).toBeUndefined();
    }
  });
});

describe("markers", () => {
  it("are renamed, in as many letters as there is room for, and removed", () => {
    const { press, state } = opened();
    press("m");
    renameChosenMarker(state, "the crash");
    expect(state.markers).toEqual([{ at: 150_000, name: "the crash" }]);
    renameChosenMarker(state, "x".repeat(1_000));
    expect(state.markers[0]?.name).toHaveLength(40);
    renameChosenMarker(state, undefined);
    expect([state.markers, state.chosen]).toEqual([[], undefined]);
  });
});
