/** One example for each rule of an interval. */
import { expect, it } from "vitest";
import { beats } from "#tests/support/core/daemon-script.ts";
import { NamedIntervals, IntervalEstimator } from "./interval-estimator.ts";

function intervalOf(...seconds: readonly number[]): IntervalEstimator {
  const interval = new IntervalEstimator();
  for (const second of seconds) interval.add(second * 1_000);
  return interval;
}

function named(...names: readonly string[]): NamedIntervals {
  const intervals = new NamedIntervals();
  for (const name of names) for (const at of [0, 500, 1_000, 1_500]) intervals.add(name, at);
  return intervals;
}

it("is known after three pauses", () => {
  expect(intervalOf(0, 1, 2).usualInterval).toBeUndefined();
  expect(intervalOf(0, 1, 2, 3).usualInterval).toBe(1_000);
});

it("takes a burst for one round", () => {
  expect(intervalOf(0, 0.01, 0.02, 0.03)).toMatchObject({ usualInterval: undefined, lastAt: 30 });
});

it("ignores one long pause, but not two", () => {
  expect(intervalOf(0, 1, 2, 3, 6).usualInterval).toBe(1_000);
  expect(intervalOf(0, 1, 2, 3, 6, 9).usualInterval).toBe(3_000);
});

it("forgets old pauses", () => {
  expect(intervalOf(0, 3, ...beats(6, 10)).usualInterval).toBe(250);
});

it("begins anew after it has stopped", () => {
  expect(intervalOf(0, 1, 2, 3, 10, 11).steadySince).toBe(10_000);
});

it("waits at least 5 s", () => {
  expect(intervalOf(...beats(0, 1)).hasStopped(5_999)).toBe(false);
  expect(intervalOf(...beats(0, 1)).hasStopped(6_000)).toBe(true);
});

it("waits for four of its pauses", () => {
  expect(intervalOf(0, 3, 6, 9).hasStopped(20_999)).toBe(false);
  expect(intervalOf(0, 3, 6, 9).hasStopped(21_000)).toBe(true);
});

it("can't stop before it is known", () => {
  expect(intervalOf(0, 1).hasStopped(60_000)).toBe(false);
});

it("shares only the names that were regular in the other", () => {
  const other = named("ack");
  other.add("put", 0);
  expect(named("ack", "put").sharedWith(other)).toHaveLength(1);
});

it("keeps few names", () => {
  const many = named(...beats(1, 100, 1).map(String));
  expect(many.sharedWith(many).length).toBeLessThanOrEqual(16);
});
