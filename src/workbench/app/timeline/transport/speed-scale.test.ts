import { expect, test } from "vitest";
import { timeText } from "../time.text.ts";
import { SPEEDS, speedAfter } from "./speed-scale.ts";

test("the scale goes from a thousandth to a hundred times, each step at least half as much", () => {
  expect(SPEEDS[0]).toBe(0.001);
  expect(SPEEDS.at(-1)).toBe(100);
  for (let place = 1; place < SPEEDS.length; place += 1) {
    const factor = (SPEEDS[place] ?? 0) / (SPEEDS[place - 1] ?? 1);
    expect(factor).toBeGreaterThan(1.9);
    expect(factor).toBeLessThan(2.6);
  }
});

test("faster and slower go one step from the nearest one, and stop at the ends", () => {
  expect(speedAfter(1, 1)).toBe(2);
  expect(speedAfter(1.1, 0)).toBe(1);
  expect(speedAfter(0.9, -1)).toBe(0.5);
  expect(speedAfter(100, 1)).toBe(100);
  expect(speedAfter(0.001, -1)).toBe(0.001);
});

test("a speed is written as a factor", () => {
  expect(SPEEDS.map(timeText.speedValue).join(" ")).toBe(
    "0.001× 0.002× 0.005× 0.01× 0.02× 0.05× 0.1× 0.2× 0.5× 1× 2× 5× 10× 20× 50× 100×",
  );
  expect(timeText.speedValue(-0.5)).toBe("−0.5×");
});
