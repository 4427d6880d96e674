import { describe, expect, it } from "vitest";
import { FakeHost } from "#tests/support/app/fake-host.ts";
import { fullWindow, spanOf, windowPlacing } from "#workbench/core/picture/axis/time-window.ts";
import { problem } from "#tests/support/core/problem-fixture.ts";
import { createTimelineScene } from "#workbench/core/picture/timeline/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { listenToPointer } from "#viewer/app/graph/index.ts";
import { timelineIntents } from "./timeline-pointer.ts";
import { createTimelineState } from "./timeline-state.ts";
import { EventLogHistory } from "#workbench/core/history/intake/index.ts";

const AXIS_Y = 100;
const CRASH = problem("crash", "a", 0);

/** Ten minutes, of which 100 s to 200 s are in view: from x = 100 on, a pixel is 100 ms. */
function opened() {
  const host = new FakeHost();
  const state = createTimelineState(new EventLogHistory(createEventLog()));

  const seen = {
    window: windowPlacing(100_000, 0, 100_000),
    seeks: [] as (number | "live")[],
    hoverX: undefined as number | undefined,
    opened: [] as string[],
  };

  const bounds = { from: 0, to: 600_000 };
  const intents = timelineIntents({
    scene: {
      ...createTimelineScene(),
      left: 100,
      columns: 1_000,
      axis: { y: AXIS_Y, height: 20 },
      problems: [
        { type: "problem", x0: 300, x1: 400, y: 50, height: 18, texts: [], problem: CRASH },
      ],
    },
    hover: (at) => {
      seen.hoverX = at?.x;
    },
    openProblem: ({ kind }) => void seen.opened.push(kind),
    act: (action) =>
      action({
        state,
        window: seen.window,
        situation: {
          bounds,
          liveTime: 600_000,
          playheadTime: undefined,
          columns: 1_000,
          hasNow: true,
        },
        timeRange: state.timeRange,
        loop: undefined,
        show: (next) => {
          seen.window = next;
        },
        seek: (at) => void seen.seeks.push(at),
        goLive: () => void seen.seeks.push("live"),
        setLoop: () => undefined,
        onChange: () => undefined,
      }),
  });

  listenToPointer(host.asElement(), intents, () => 1);
  /** Presses at the first x, and lets go at the last. */
  const drag = ([first = 0, ...rest]: readonly number[], y = 20, more = {}): void => {
    host.act("pointerdown", first, y, more);
    for (const x of rest) host.act("pointermove", x, y, more);
    host.act("pointerup", rest.at(-1) ?? first, y, more);
  };

  return { host, state, seen, drag };
}

describe("a click on the timeline", () => {
  it("seeks to its instant or to a marker close by, but not from the names", () => {
    const { state, seen, drag } = opened();
    state.markers = [{ at: 150_000, name: "crash" }];
    drag([50]);
    drag([350]);
    drag([603]);
    expect(seen.seeks).toEqual([125_000, 150_000]);
    expect(state.chosen).toBe(150_000);
  });

  it("opens the card of a problem's band, and seeks there too", () => {
    const { seen, drag } = opened();
    drag([350], 20);
    drag([450], 60);
    expect(seen.opened).toEqual([]);
    drag([360], 60);
    expect([seen.opened, seen.seeks.at(-1)]).toEqual([["crash"], 126_000]);
  });

  it("shows all when it is doubled, and goes live again", () => {
    const { host, seen, drag } = opened();
    drag([350]);
    host.act("dblclick", 350, 20);
    expect(seen.seeks).toEqual([125_000, "live"]);
    expect(spanOf(seen.window)).toBeGreaterThan(600_000);
  });
});

describe("a drag on the timeline", () => {
  it("selects a range, in either direction", () => {
    const { state, seen, drag } = opened();
    drag([350, 600]);
    expect(state.timeRange).toEqual({ begin: 125_000, end: 150_000 });
    drag([600, 850, 100]);
    expect(state.timeRange).toEqual({ begin: 100_000, end: 150_000 });
    expect(seen.seeks).toEqual([]);
  });

  it.each([
    ["with Shift", 20, { shiftKey: true }],
    ["on the axis", AXIS_Y, {}],
    ["with a finger", 20, { pointerType: "touch" }],
  ])("pans %s", (_, y, more) => {
    const { state, seen, drag } = opened();
    drag([350, 850, 600], y, more);
    expect([seen.window.from, state.timeRange, seen.seeks]).toEqual([75_000, undefined, []]);
  });
});

describe("the wheel on the timeline", () => {
  const still = { deltaX: 0, deltaY: 0, deltaMode: 0 };

  it("zooms around the pointer, from 5 ms to all of the history", () => {
    const { host, seen } = opened();
    host.act("wheel", 850, 20, { ...still, deltaY: -100_000 });
    expect(seen.window).toEqual(windowPlacing(175_000, 0.75, 5));
    host.act("wheel", 850, 20, { ...still, deltaY: 100_000 });
    expect(spanOf(seen.window)).toBeCloseTo(spanOf(fullWindow({ from: 0, to: 600_000 })));
    expect(seen.window.from).toBeLessThanOrEqual(0);
    expect(seen.window.to).toBeGreaterThanOrEqual(599_999.999);
  });

  it("pans when it is turned sideways or with Shift", () => {
    const { host, seen } = opened();
    host.act("wheel", 850, 20, { ...still, deltaX: 250 });
    expect(seen.window).toEqual(windowPlacing(125_000, 0, 100_000));
    host.act("wheel", 850, 20, { ...still, deltaY: 250, shiftKey: true });
    expect(seen.window).toEqual(windowPlacing(150_000, 0, 100_000));
  });
});

it("the pointer hovers over the lanes, but not over the names", () => {
  const { host, seen } = opened();
  host.act("pointermove", 350, 20);
  expect(seen.hoverX).toBe(350);
  host.act("pointermove", 50, 20);
  expect(seen.hoverX).toBeUndefined();
});
