import { describe, expect, test } from "vitest";
import type { Point } from "../../base/index.ts";
import { type GroupedNode, networkCut } from "./network-cut.ts";

/** Servers on a circle around 0/0, clockwise from the top. */
function ring(...groups: readonly number[]): readonly GroupedNode[] {
  return groups.map((group, index) => {
    const angle = (index / groups.length) * 2 * Math.PI;
    return { group, x: Math.sin(angle) * 100, y: -Math.cos(angle) * 100 };
  });
}

function isLeft([from, to]: readonly [Point, Point], { x, y }: Point): boolean {
  return (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x) < 0;
}

function cross(one: readonly [Point, Point], other: readonly [Point, Point]): boolean {
  return (
    isLeft(one, other[0]) !== isLeft(one, other[1]) &&
    isLeft(other, one[0]) !== isLeft(other, one[1])
  );
}

test.each([
  ["without a cut", [0, 0, 0, 0, 0]],
  ["where groups lie in between each other", [0, 1, 0, 1, 1]],
])("there is no line %s", (_, groups) => {
  expect(networkCut(ring(...groups), 10)).toBeUndefined();
});

describe.each([
  [1, [0, 0, 1, 1, 1]],
  [1, [0, 1, 1, 1, 1]],
  [1, [0, 1]],
  [3, [0, 0, 1, 1, 2]],
  [3, [2, 0, 0, 0, 0, 0, 1]],
  [3, [0, 1, 2]],
  [5, [0, 1, 2, 3, 4]],
])("%i line(s) between the groups %j", (count, groups) => {
  const nodes = ring(...groups);
  const { lines = [] } = networkCut(nodes, 10) ?? {};

  test("meet in one point", () => {
    expect(lines).toHaveLength(count);
    if (count > 1) expect(new Set(lines.map(([from]) => `${from.x} ${from.y}`)).size).toBe(1);
  });

  test("cross each connection between groups, and none within a group", () => {
    for (const [index, node] of nodes.entries()) {
      for (const other of nodes.slice(index + 1)) {
        const isCut = lines.some((line) => cross(line, [node, other]));
        expect(isCut, `${node.group} to ${other.group}`).toBe(node.group !== other.group);
      }
    }
  });
});
