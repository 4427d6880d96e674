import { expect, test } from "vitest";
import type { VoteTally } from "../../history/tell/election-replay/index.ts";
import { clusterOf } from "../../../../tests/support/core/layout-fixture.ts";
import { Board } from "./board.ts";
import type { Curve } from "./curve.ts";
import { type MemberPlaces, placeTally } from "./place-tally.ts";

const COUNT: VoteTally = {
  candidate: "a",
  ballots: ["a", "b", "c", "d", "e"].map((voter) => ({ voter })),
  granted: 0,
  text: "0 of 5 votes",
  fraction: "0/5",
};

test.each([200, 210, 220, 320])("a tally stays on its side of a split at x = %i", (x) => {
  const nodes = {
    count: 2,
    radius: 50,
    name: ["a", "b"],
    x: Float32Array.of(55, 700),
    y: Float32Array.of(60, 60),
    reach: Float32Array.of(50, 50),
    radii: Float32Array.of(50, 50),
  };
  const board = new Board(
    { theme: "light", greyed: false, lookOf: (kind) => kind, nodes, arrows: [], labels: [] },
    { width: 800, height: 120, tools: [] },
    [],
  );
  const line: Curve = { x, y: 0, spanX: 0, spanY: 120, bow: 0, isLoop: false };
  const places: MemberPlaces = {
    indexOf: (uuid) => nodes.name.indexOf(uuid),
    curveBetween: () => line,
    dividers: [line],
    areApart: () => true,
  };
  placeTally(board, COUNT, { cluster: clusterOf("a", "b") }, places);
  const [fraction, ballots] = board.plates;
  expect(fraction?.text).toBe("0/5");
  expect(ballots?.box.right).toBeLessThan(x);
});
