import { expect, it } from "vitest";
import type { AllGroups, GroupChange, LogHistory } from "#diagnosis/core/logs/index.ts";
import { timelineGroupsOf } from "./timeline-groups.ts";

const changes: readonly GroupChange[] = [
  { at: 0, group: "A", state: "led", leader: "a" },
  { at: 0, group: "B", state: "led", leader: "a" },
  { at: 100, group: "A", state: "none" },
  { at: 100.1, group: "A", state: "led", leader: "b" },
  { at: 200, group: "B", state: "unknown", former: { name: "a", until: 200 } },
];
const history = { facts: [], members: [{ files: ["a.log"] }] } as unknown as LogHistory;
const noun = { one: "queue", many: "queues" };
const barsOf = (uuid?: string, problems: readonly object[] = []): readonly string[] =>
  timelineGroupsOf(history, { changes, noun, problems } as AllGroups)
    .barsOf(uuid, (at) => at, { x0: 50, x1: 300 })
    .map(({ x0, x1, texts }) => `${x0}-${x1} ${texts[0]}`);

it("shows a time without a leader, however short", () => {
  expect(barsOf()).toEqual([
    "50-100 all 2 with a leader",
    "100-102 1 without a leader",
    "102-200 all 2 with a leader",
    "200-300 1 of 2 with a leader",
  ]);
});

it("counts a group whose leader has failed as without one", () => {
  const bars = barsOf(undefined, [{ members: ["a"], from: 200 }]);
  expect(bars.at(-1)).toBe("200-300 1 without a known leader");
});

it("counts what each server leads, and draws nothing where it leads none", () => {
  expect(barsOf("a")).toEqual(["50-100 leads 2", "100-200 leads 1"]);
  expect(barsOf("b")).toEqual(["100-300 leads 1"]);
});
