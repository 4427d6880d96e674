import { expect, it } from "vitest";
import { stretchedScale } from "./strip-scale.ts";

const stopsAt = (times: readonly number[]) => times.map((at) => ({ at, lane: 0, width: 100 }));

it("lets time run evenly where the labels have room", () => {
  const { lefts, width } = stretchedScale(stopsAt([0, 5_000]), [0, 10_000], 1_000);
  expect([...lefts, width].map(Math.round)).toEqual([0, 500, 1_000]);
});

it("gives each of hundreds of steps room for its label, and maps both ways", () => {
  const stops = stopsAt(Array.from({ length: 500 }, (_, index) => index * index));
  const { lefts, width, xOf, timeOf } = stretchedScale(stops, [0, 250_000], 1_000);
  const gaps = [...lefts.slice(1), width].map((left, index) => left - (lefts[index] ?? 0));
  expect(Math.min(...gaps)).toBeGreaterThanOrEqual(100);
  expect(timeOf(xOf(12_345))).toBeCloseTo(12_345);
});
