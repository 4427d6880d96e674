import { expect, test } from "vitest";
import { type Run, milliseconds, seconds } from "../simulation/index.ts";
import { Judge, startOf, underRules } from "./judge.ts";
import { STALE_READ } from "./replication.ts";

/** Of 30 moments for cutting S1 off, how many give a stale read. */
function staleReads(readOnly: Run["setup"]["readOnly"], speed: number): number {
  const start = startOf(underRules(STALE_READ, { ...STALE_READ.setup, readOnly }));
  const moments = Array.from({ length: 30 }, (_, at) => start.until + milliseconds(100 * at));

  return moments.filter((at) => {
    const tries = [3_900, 5_200, 7_000, 10_000].flatMap((later): Run["actions"] => [
      { at: at + milliseconds(later), action: { type: "write", node: 2, key: "x", value: "v" } },
      { at: at + milliseconds(later + 1_300), action: { type: "read", node: 1, key: "x" } },
    ]);

    const actions: Run["actions"] = [
      ...start.actions,
      { at, action: { type: "clock-speed", node: 1, speed } },
      { at, action: { type: "isolate", node: 1 } },
      ...tries,
    ];

    const run = { ...start, actions, until: at + seconds(12) };
    return new Judge(STALE_READ).follow(run)?.type === "done";
  }).length;
}

test(
  "a leader that is cut off gives a stale read only if its clock is slow",
  { tags: "long" },
  () => {
    expect(staleReads(STALE_READ.setup.readOnly, 1_000)).toBe(0);
    expect(staleReads(STALE_READ.setup.readOnly, 100)).toBe(30);
  },
);

test("a link with etcd's lease keeps its stale read with true clocks", () => {
  expect(staleReads("lease", 1_000)).toBeGreaterThan(0);
});
