import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { plotOf, spanOf } from "#workbench/core/picture/sequence/index.ts";
import { ViewWindow } from "./view-window.ts";

const ENDS = { from: 0, to: 100_000 };

function windowOf(width = 1_000, height = 500) {
  const size = { width, height };
  const window = new ViewWindow(() => size);
  window.orientation = "across";
  return { window, plot: plotOf(size, "across") };
}

describe("the window of the sequence", () => {
  it("follows the present until somebody moves it, and while it is zoomed", () => {
    const { window } = windowOf();
    window.follow(instant(50_000), true, true, false);
    expect(window.window).toEqual({ from: 44_240, to: 50_240 });
    window.zoom(4, 0.5, ENDS);
    expect(window.isFollowing).toBe(true);
    window.pan(100, 0, ENDS);
    expect(window.isFollowing).toBe(false);
    const { from } = window.window;
    window.follow(instant(60_000), true, true, false);
    expect(window.window.from).toBe(from);
  });

  it("moves in steps for who asked for less motion", () => {
    const { window } = windowOf();
    window.follow(instant(50_001), true, true, true);
    const { from } = window.window;
    window.follow(instant(50_400), true, true, true);
    expect(window.window.from).toBe(from);
  });

  it("shows the instant that somebody went to, and keeps near it while it plays", () => {
    const { window } = windowOf();
    window.follow(instant(90_000), true, true, false);
    window.follow(instant(10_000), false, false, false);
    expect([window.window.from, window.window.to]).toEqual([7_000, 13_000]);
    window.follow(instant(12_000), false, false, false);
    expect(window.window.from).toBe(7_000);
    window.follow(instant(11_500), false, true, false);
    expect(window.window.from).toBeCloseTo(11_500 - 0.7 * 6_000);
  });

  it("lets a finger drag the picture: what is under it stays under it", () => {
    const { window, plot } = windowOf();
    window.follow(instant(50_000), true, true, false);
    const { from } = window.window;
    window.pan(plot.width / 2, 30, ENDS);
    expect(window.window.from).toBeCloseTo(from - spanOf(window.window) / 2);
    expect(window.scrolled).toBe(-30);
    window.clampScroll(5);
    expect(window.scrolled).toBe(0);
  });

  it("brings a line into view, and no further than needed", () => {
    const { window } = windowOf(1_000, 300);
    const spacing = window.spacing(100);
    window.scrollToLine(99, 100);
    expect(window.scrolled).toBeCloseTo(100 * spacing - window.plotSize.across);
    const before = window.scrolled;
    window.scrollToLine(98, 100);
    expect(window.scrolled).toBe(before);
    window.scrollToLine(0, 100);
    expect(window.scrolled).toBe(0);
  });
});
