import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  WINDOW_MARGIN,
  fullWindow,
  keepInBounds,
  panWindow,
  spanOf,
  panToShow,
  windowOver,
  windowPlacing,
  zoomWindow,
} from "./time-window.ts";

const window = (from: number, to: number) => windowPlacing(from, 0, to - from);
const bounds = fc
  .tuple(fc.nat(10_000_000), fc.nat(40_000_000))
  .map(([from, length]) => ({ from, to: from + length }));

describe("a time window", () => {
  it("shows both ends when it shows all", async () => {
    await fc.assert(
      fc.property(bounds, (all) => {
        expect(fullWindow(all).from).toBeLessThan(all.from);
        expect(fullWindow(all).to).toBeGreaterThan(all.to);
      }),
    );
  });

  it("shows a range with a small margin", () => {
    const over = windowOver(40_000, 50_000);
    expect(over.from).toBeLessThan(40_000);
    expect(over.to).toBeGreaterThan(50_000);
    expect(spanOf(over)).toBeLessThan(11_000);
  });

  it("keeps the instant under the pointer in place while it zooms", () => {
    const near = zoomWindow(window(1_000, 2_000), 4, 0.25);
    expect(near).toEqual({ from: 1_187.5, to: 1_437.5 });
    expect(near.from + spanOf(near) * 0.25).toBe(1_250);
  });

  it("zooms from a week to a millisecond, or within the given limits", () => {
    expect(spanOf(zoomWindow(window(0, 10), 1e9, 0.5))).toBe(1);
    expect(spanOf(zoomWindow(window(0, 10), 1e-30, 0.5))).toBe(7 * 24 * 3_600_000);
    const limits = { shortest: 5, longest: 100 };
    expect(spanOf(zoomWindow(window(0, 10), 1e9, 0.5, limits))).toBe(5);
    expect(spanOf(zoomWindow(window(0, 10), 1e-30, 0.5, limits))).toBe(100);
  });

  it("overhangs the history by no more than is allowed", () => {
    const all = { from: 0, to: 1_000 };
    expect(keepInBounds(window(500, 600), all, 0.9)).toEqual(window(500, 600));
    expect(keepInBounds(window(9_000, 9_100), all, 0.9)).toEqual(window(990, 1_090));
    expect(keepInBounds(window(-900, -800), all, 0.9)).toEqual(window(-90, 10));
  });

  it("never leaves the history, however it is zoomed and panned", async () => {
    const factor = fc.double({ min: 0.01, max: 100, noNaN: true });
    const overhang = fc.constantFrom(WINDOW_MARGIN, 0.9);

    await fc.assert(
      fc.property(bounds, factor, fc.integer(), overhang, (all, times, share, most) => {
        const moved = panWindow(zoomWindow(fullWindow(all), times, 1), share / 1_000);
        const { from, to } = keepInBounds(moved, all, most);
        expect(from).toBeLessThanOrEqual(all.to);
        expect(to).toBeGreaterThanOrEqual(all.from);
      }),
    );
  });

  it("moves only as far as needed to hold an instant", () => {
    const before = window(0, 1_000);
    expect(panToShow(before, 650, 0.3)).toBe(before);
    expect(panToShow(before, 720, 0.3)).toEqual(window(20, 1_020));
    expect(panToShow(before, 250, 0.3)).toEqual(window(-50, 950));
  });
});
