/** One example for each rule of a rhythm. */
import { expect, it } from "vitest";
import { beats } from "../../../../tests/support/core/daemon-script.ts";
import { NamedRhythms, Rhythm } from "./rhythm.ts";

function rhythmOf(...seconds: readonly number[]): Rhythm {
  const rhythm = new Rhythm();
  for (const second of seconds) rhythm.add(second * 1_000);
  return rhythm;
}

function named(...names: readonly string[]): NamedRhythms {
  const rhythms = new NamedRhythms();
  for (const name of names) for (const at of [0, 500, 1_000, 1_500]) rhythms.add(name, at);
  return rhythms;
}

it("is known after three pauses", () => {
  expect(rhythmOf(0, 1, 2).usualPause).toBeUndefined();
  expect(rhythmOf(0, 1, 2, 3).usualPause).toBe(1_000);
});

it("takes a burst for one round", () => {
  expect(rhythmOf(0, 0.01, 0.02, 0.03)).toMatchObject({ usualPause: undefined, lastAt: 30 });
});

it("ignores one long pause, but not two", () => {
  expect(rhythmOf(0, 1, 2, 3, 6).usualPause).toBe(1_000);
  expect(rhythmOf(0, 1, 2, 3, 6, 9).usualPause).toBe(3_000);
});

it("forgets old pauses", () => {
  expect(rhythmOf(0, 3, ...beats(6, 10)).usualPause).toBe(250);
});

it("begins anew after it has stopped", () => {
  expect(rhythmOf(0, 1, 2, 3, 10, 11).steadySince).toBe(10_000);
});

it("waits at least 5 s", () => {
  expect(rhythmOf(...beats(0, 1)).hasStopped(5_999)).toBe(false);
  expect(rhythmOf(...beats(0, 1)).hasStopped(6_000)).toBe(true);
});

it("waits for four of its pauses", () => {
  expect(rhythmOf(0, 3, 6, 9).hasStopped(20_999)).toBe(false);
  expect(rhythmOf(0, 3, 6, 9).hasStopped(21_000)).toBe(true);
});

it("can't stop before it is known", () => {
  expect(rhythmOf(0, 1).hasStopped(60_000)).toBe(false);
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
