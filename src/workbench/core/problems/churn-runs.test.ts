import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type ChurnRun, churnRuns, updateChurnRuns } from "./churn-runs.ts";

const MINUTE_MS = 60_000;

test("three changes within 15 minutes are churn, and runs that share a change are one", () => {
  const minutes = [0, 1, 2, 17, 17, 60, 90, 91, 92, 200];
  expect(churnRuns(minutes, (minute) => minute * MINUTE_MS)).toEqual([
    [0, 1, 2, 17, 17],
    [90, 91, 92],
  ]);
});

test("runs that follow each addition and removal are those of a fresh count", async () => {
  const step = fc.oneof(
    { arbitrary: fc.record({ minutes: fc.constantFrom(0, 1, 7, 14, 20) }), weight: 3 },
    fc.record({ back: fc.integer({ min: 1, max: 6 }) }),
  );

  await fc.assert(
    fc.property(fc.array(step, { maxLength: 80, size: "max" }), (steps) => {
      const times: number[] = [];
      const runs: ChurnRun[] = [];
      for (const each of steps) {
        const index = Math.max(0, times.length - ("back" in each ? each.back : 0));
        if ("back" in each) {
          times.splice(index, 1);
        } else {
          times.push((times.at(-1) ?? 0) + each.minutes * MINUTE_MS);
        }

        const before = structuredClone(runs);
        const untouched = updateChurnRuns(runs, times, index);
        const fresh: ChurnRun[] = [];
        updateChurnRuns(fresh, times, 0);
        expect(runs).toEqual(fresh);
        expect(runs.slice(0, untouched)).toEqual(before.slice(0, untouched));
      }
    }),
  );
});

test("one more change reads as much after 1,000 changes as after ten", () => {
  const readsAfter = (count: number): number => {
    const times = Array.from({ length: count }, (_, index) => index * MINUTE_MS);
    const runs: ChurnRun[] = [];
    updateChurnRuns(runs, times, 0);
    times.push(count * MINUTE_MS);

    let reads = 0;
    const get = (target: number[], key: string | symbol): unknown => {
      reads += 1;
      return Reflect.get(target, key);
    };
    updateChurnRuns(runs, new Proxy(times, { get }), count);
    expect(runs).toEqual([{ first: 0, last: count }]);
    return reads;
  };

  expect(readsAfter(1_000)).toBe(readsAfter(10));
});
