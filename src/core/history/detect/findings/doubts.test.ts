import { expect, it } from "vitest";
import { DoubtHistory } from "./doubts.ts";

it("hides a new doubt for a second, but only if the cluster was healthy", () => {
  const isShown = (at: number, wasHealthy: boolean): boolean => {
    const doubts = new DoubtHistory();
    doubts.set({ reason: "unanswered", member: "b" }, 0, wasHealthy);
    return doubts.shownAt(at) !== undefined;
  };
  expect(isShown(500, true)).toBe(false);
  expect(isShown(1_500, true)).toBe(true);
  expect(isShown(500, false)).toBe(true);
});
