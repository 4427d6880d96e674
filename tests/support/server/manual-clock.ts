/** A clock that stands still until the test advances it. */
import { onTestFinished, vi } from "vitest";
import { type ProcessClock, systemClock } from "#server/shared/clock.ts";

export interface ManualClock extends ProcessClock {
  /** Lets time pass; what becomes due on the way is called at its own time. */
  advance(milliseconds: number): void;
  /** Time passes, but nothing is called on the way: the machine slept. */
  sleep(milliseconds: number): void;
  readonly waiting: number;
}

export function createManualClock(): ManualClock {
  let now = 0;
  const calls = new Set<{ readonly at: number; readonly call: () => void }>();

  const runUntil = (end: number): void => {
    for (;;) {
      const due = [...calls].filter(({ at }) => at <= end).toSorted((a, b) => a.at - b.at)[0];
      if (due === undefined) break;
      calls.delete(due);
      now = Math.max(now, due.at);
      due.call();
    }
    now = Math.max(now, end);
  };

  return {
    now: () => now,
    after(milliseconds, call) {
      const entry = { at: now + milliseconds, call };
      calls.add(entry);
      return () => void calls.delete(entry);
    },
    advance: (milliseconds) => runUntil(now + milliseconds),
    sleep(milliseconds) {
      now += milliseconds;
      runUntil(now);
    },
    get waiting() {
      return calls.size;
    },
  };
}

/**
 * For commands that run inside the test: their clock stands still until `run` is called, and then
 * goes up to twenty times as fast as the real one.
 */
export function takeOverSystemClock(): { run(): void } {
  const clock = createManualClock();
  vi.spyOn(systemClock, "now").mockImplementation(() => clock.now());
  vi.spyOn(systemClock, "after").mockImplementation((ms, call) => clock.after(ms, call));
  let timer: NodeJS.Timeout | undefined;
  onTestFinished(() => clearInterval(timer));

  return {
    run: () => {
      timer ??= setInterval(() => clock.advance(100), 5);
    },
  };
}
