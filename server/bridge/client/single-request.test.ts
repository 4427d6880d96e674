import { expect, it } from "vitest";
import { type Result, fail, ok } from "../../../src/core/base/index.ts";
import { createManualClock } from "../../../tests/support/server/manual-clock.ts";
import { SILENT_AFTER_MS, createSingleRequest } from "./single-request.ts";
import { CONNECTION_REFUSED, NO_ANSWER, type RequestFailure } from "./failure.ts";

it("has one question open at most, and is silent while its answer is late", async () => {
  const clock = createManualClock();
  const single = createSingleRequest(clock);
  let asked = 0;
  let answer = (_result: Result<void, RequestFailure>): void => {};
  const ask = (): Promise<Result<void, RequestFailure>> => {
    asked += 1;
    return new Promise((resolve) => (answer = resolve));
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
