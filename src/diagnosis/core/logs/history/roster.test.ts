import { expect, test } from "vitest";
import { type Step, createSources } from "#tests/support/core/log-facts-fixture.ts";
import type { LogFact } from "../read/log-fact.ts";

const list = (...names: string[]): LogFact => ({ type: "members", names, learners: [] });
const REMOVES_B = { type: "removed", other: "b" } as const;

function rosterAfter(...steps: readonly Step[]): { present: string; learners: number } {
  const { facts, roster } = createSources(steps);
  for (const timed of facts) roster.add(timed);
  const names = [...roster.present].map(({ name }) => name);
  return { present: names.toSorted().join(" "), learners: roster.learners.size };
}

test("a removal doesn't count while the writer's own list still has the member", () => {
  expect(rosterAfter([0, "a", list("a", "b", "c")], [5, "a", REMOVES_B]).present).toBe("a b c");
});

test("a sole voter removes a member that has logged nothing", () => {
  expect(rosterAfter([0, "a", list("a")], [5, "a", REMOVES_B]).present).toBe("a c");
});

test("a sole voter doesn't remove a member whose log goes on", () => {
  const { present } = rosterAfter(
    [0, "a", list("a")],
    [5, "a", REMOVES_B],
    [16, "b", { type: "mentions" }],
  );
  expect(present).toBe("a b c");
});

test("a list of other members replaces a cluster that has long logged nothing", () => {
  expect(rosterAfter([0, "a", list("a", "b")], [301, "c", list("c")]).present).toBe("c");
});

test("an observer's line that names no learners changes nothing", () => {
  const roster = rosterAfter([0, "a", { type: "members", names: ["b"], isObserver: true }]);
  expect(roster).toEqual({ present: "a b c", learners: 0 });
});
