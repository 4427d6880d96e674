import { expect, it } from "vitest";
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import { createManualClock } from "#tests/support/server/manual-clock.ts";
import { CONNECTION_REFUSED, NO_ANSWER, type RequestFailure } from "./failure.ts";
import { SILENT_AFTER_MS, createByteBudget, createSingleRequest } from "./pacing.ts";

it("has one question open at most, and is silent while its answer is late", async () => {
  const clock = createManualClock();
  const single = createSingleRequest(clock);
  let asked = 0;
  let answer = (_result: Result<void, RequestFailure>): void => {};

  const ask = (): Promise<Result<void, RequestFailure>> => {
    asked += 1;
    return new Promise((resolve) => {
      answer = resolve;
    });
  };

  const over = single.tryStart(ask);
  for (let again = 0; again < 100; again += 1) {
    clock.advance(100);
    expect(single.tryStart(ask)).toBeUndefined();
    expect(single.failure()).toBe((again + 1) * 100 < SILENT_AFTER_MS ? undefined : NO_ANSWER);
  }

  expect(asked).toBe(1);
  answer(ok(undefined));
  await over;
  expect(single.failure()).toBeUndefined();
  expect(single.tryStart(ask)).toBeDefined();
  expect(asked).toBe(2);
});

it("stays silent with the reason of its last failure while it is asked again", async () => {
  const single = createSingleRequest(createManualClock());
  expect(single.failure()).toBeUndefined();
  await single.tryStart(async () => fail(CONNECTION_REFUSED));
  expect(single.failure()).toEqual(CONNECTION_REFUSED);
  const next = single.tryStart(async () => ok(undefined));
  expect(single.failure()).toEqual(CONNECTION_REFUSED);
  await next;
  expect(single.failure()).toBeUndefined();
});

/** How often the long answer is asked for in ten seconds, at ten questions a second. */
function longAnswers(longBytes: number, shortBytes: number): number {
  const budget = createByteBudget(50_000);
  let used = 0;
  let long = 0;
  for (let now = 0; now < 10_000; now += 100) {
    const isLong = budget.isLeft(now, used);
    used += isLong ? longBytes : shortBytes;
    if (isLong) long += 1;
  }

  expect(used).toBeLessThan(50_000 * 11 + longBytes);
  return long;
}

it("allows every long answer that fits", () => {
  expect(longAnswers(4_900, 500)).toBe(100);
});

it("allows as many as fit when they are too long for all", () => {
  const long = longAnswers(11_000, 500);
  expect(long).toBeGreaterThan(40);
  expect(long).toBeLessThan(55);
});

it("saves up for no more than a second", () => {
  const budget = createByteBudget(1_000);
  expect(budget.isLeft(0, 0)).toBe(true);
  expect(budget.isLeft(100_000, 0)).toBe(true);
  expect(budget.isLeft(100_000, 1_001)).toBe(false);
});
