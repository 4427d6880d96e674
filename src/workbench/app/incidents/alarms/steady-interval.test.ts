import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { steadyInterval } from "./steady-interval.ts";

class FakeWorker extends EventTarget {
  static last: FakeWorker | undefined;
  readonly sent: unknown[] = [];
  isTerminated = false;

  constructor() {
    super();
    FakeWorker.last = this;
  }

  postMessage(data: unknown): void {
    this.sent.push(data);
  }

  terminate(): void {
    this.isTerminated = true;
  }
}

class RefusedWorker extends FakeWorker {
  constructor() {
    super();
    throw new Error("SecurityError");
  }
}

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test("the worker counts, and no timer of the page", () => {
  vi.stubGlobal("Worker", FakeWorker);
  const tick = vi.fn();
  const stop = steadyInterval(1_000, tick);
  const worker = FakeWorker.last;
  expect(worker?.sent).toEqual([1_000]);
  vi.advanceTimersByTime(60_000);
  expect(tick).not.toHaveBeenCalled();
  worker?.dispatchEvent(new Event("message"));
  expect(tick).toHaveBeenCalledTimes(1);
  stop();
  expect(worker?.isTerminated).toBe(true);
});

test.each(["is refused", "fails"])("where the worker %s, the page counts", (how) => {
  vi.stubGlobal("Worker", how === "fails" ? FakeWorker : RefusedWorker);
  const tick = vi.fn();
  const stop = steadyInterval(1_000, tick);
  if (how === "fails") FakeWorker.last?.dispatchEvent(new Event("error"));
  vi.advanceTimersByTime(3_000);
  expect(tick).toHaveBeenCalledTimes(3);
  stop();
  vi.advanceTimersByTime(3_000);
  expect(tick).toHaveBeenCalledTimes(3);
});
