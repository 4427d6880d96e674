import { expect, test } from "vitest";
import type { SimulatedNode } from "../simulation-view.ts";
import { splitGroups } from "./split-groups.ts";

const nodes = [1, 2, 3, 4, 5].map((id) => ({ id, status: "running" }) as SimulatedNode);

test("the first cut gives two groups, and the next one a third", () => {
  const two = splitGroups({ nodes, groups: [] }, [1, 2]);
  expect(two).toEqual([
    [1, 2],
    [3, 4, 5],
  ]);
  expect(splitGroups({ nodes, groups: two }, [5])).toEqual([[1, 2], [3, 4], [5]]);
});

test("a cut where the network is cut already changes nothing", () => {
  const groups = [[1, 2], [3, 4], [5]];
  expect(splitGroups({ nodes, groups }, [1, 2])).toEqual(groups);
});

test("nodes that have joined since form a group, and removed ones are in none", () => {
  const [first, ...others] = nodes;
  const state = {
    nodes: [{ ...first, status: "removed" } as SimulatedNode, ...others],
    groups: [[1, 2], [3]],
  };
  expect(splitGroups(state, [4])).toEqual([[2], [3], [4], [5]]);
});
