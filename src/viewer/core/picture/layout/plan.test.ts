import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { distance, instant } from "../../base/index.ts";
import { EMPTY_CLUSTER, reduce } from "../../cluster/index.ts";
import {
  at,
  clusterOf,
  names,
  places,
  settle,
  settled,
  stateOf,
} from "#tests/support/core/layout-fixture.ts";
import { type Layout, createLayout } from "./layout.ts";
import { offsetAlong } from "./ring-cut.ts";

const STAGES = [
  { width: 390, height: 345 },
  { width: 920, height: 512 },
  { width: 1_280, height: 512 },
  { width: 1_920, height: 872 },
];

/** The least distance between two nodes, relative to the one at which they touch. */
function closest(layout: Layout): number {
  const discs = layout.uuids.map((uuid, i) => ({ ...at(layout, uuid), r: layout.radius[i] ?? 0 }));
  return Math.min(
    ...discs.flatMap((a, i) => discs.slice(0, i).map((b) => distance(a, b) / (a.r + b.r))),
  );
}

/** Counted by the dividing lines: from the left, or from the smaller side of a cut through the ring. */
const sideOf = (layout: Layout, uuid: string): number =>
  layout.cut
    ? Number(offsetAlong(layout.cut.normal, at(layout, uuid)) > layout.cut.offset)
    : layout.dividers.filter((x) => x < at(layout, uuid).x).length;

it.each([230, 255, 345])("voters and learners stay apart on a stage %i high", (height) => {
  const voters = stateOf(names(15)).nodes;
  const learners = stateOf(names(60).slice(15), "follower|learner").nodes;
  const nodes = [...voters, ...learners];
  const layout = settled(reduce(EMPTY_CLUSTER, { type: "state", nodes }, instant(0)));
  layout.resize({ width: 612, height });
  settle(layout);
  expect(closest(layout)).toBeGreaterThan(1);
});

it("five nodes fill the stage, half as wide again as high, and grow with it", () => {
  const layout = settled(clusterOf(...names(5)));
  expect(layout.radius[0]).toBe(42);
  expect(at(layout, "node-2").x - at(layout, "node-5").x).toBeCloseTo(604, -1);
  expect(at(layout, "node-3").y - at(layout, "node-1").y).toBeCloseTo(383, -1);
  layout.resize({ width: 1_920, height: 872 });
  expect(layout.radius[0]).toBe(55);
});

it("five nodes beside the log keep a wide ring, with room for long arrows", () => {
  const layout = settled(clusterOf(...names(5)));
  layout.resize({ width: 760, height: 504 });
  expect(layout.radius[0]).toBe(42);
  expect(at(layout, "node-2").x - at(layout, "node-5").x).toBeGreaterThan(480);
  // A leader's ring, a follower and their gaps take up to 120 px.
  expect(Math.min(...layout.spacing)).toBeGreaterThan(220);
});

it.each(STAGES)("two nodes stand side by side at a width of $width", (size) => {
  const layout = settled(clusterOf(...names(2)));
  layout.resize(size);
  expect(at(layout, "node-1").y).toBeCloseTo(at(layout, "node-2").y);
  expect(at(layout, "node-2").x - at(layout, "node-1").x).toBeGreaterThan(size.width / 2);
});

it("fifteen nodes use the width of a wide stage", () => {
  const { x, bounds } = settled(clusterOf(...names(15)));
  expect(Math.max(...x) - Math.min(...x)).toBeGreaterThan(0.7 * bounds.width);
});

it(
  "any split fits any stage, with a line between its sides, whatever came before",
  { tags: "long" },
  async () => {
    const groups = fc.array(fc.nat(2), { minLength: 1, maxLength: 15, size: "max" });
    const layout = createLayout();

    await fc.assert(
      fc.property(groups, fc.constantFrom(...STAGES), (groupOf, size) => {
        const uuids = names(groupOf.length);
        const sides = [...new Set(groupOf)].map((g) => uuids.filter((_, i) => groupOf[i] === g));
        const fresh = createLayout();
        for (const each of [layout, fresh]) {
          each.resize(size);
          each.sync(
            clusterOf(...uuids),
            sides.map((members) => ({ members })),
          );
        }

        settle(layout);
        expect(places(layout)).toEqual(places(fresh));
        expect(closest(layout)).toBeGreaterThan(1.3);
        const found = sides.flatMap((side) => [...new Set(side.map((id) => sideOf(layout, id)))]);
        expect(found.toSorted((a, b) => a - b)).toEqual([...sides.keys()]);
        const reach = 1.3 * (layout.radius[0] ?? 0);
        expect(Math.max(...layout.x.map(Math.abs)) + reach).toBeLessThan(size.width / 2);
        expect(Math.max(...layout.y.map(Math.abs)) + reach).toBeLessThan(size.height / 2);
      }),
      { numRuns: 12 },
    );
  },
);

describe("a held node", () => {
  it("pulls its partner frame by frame, to where a saved pin puts it", () => {
    const layout = settled(clusterOf(...names(5)));
    const saved = settled(clusterOf(...names(5)));
    const to = { x: 0, y: -400 } as const;
    const links = [["node-1", "node-3"]] as const;
    layout.hold("node-1", to, links);

    const [first = 0, second = 0] = [1, 2].map(() => {
      const before = at(layout, "node-3");
      layout.hold("node-1", to, links);
      layout.tick();
      return distance(before, at(layout, "node-3"));
    });

    expect(at(layout, "node-1")).toEqual(to);
    expect(first).toBeGreaterThan(0);
    expect(second, "it keeps its momentum").toBeGreaterThan(first);
    layout.release();
    settle(layout);
    saved.pin("node-1", to, links);
    settle(saved);
    expect(places(layout)).toEqual(places(saved));
  });

  it.each([2, 5, 15, 60])("pushes one of %i aside, which returns when it has passed", (count) => {
    const layout = settled(clusterOf(...names(count)));
    const home = at(layout, "node-1");
    const target = at(layout, "node-2");
    layout.hold("node-1", target);
    layout.tick(Infinity);
    expect(closest(layout)).toBeGreaterThan(1.2);
    layout.hold("node-1", home);
    layout.release();
    settle(layout);
    expect(at(layout, "node-2")).toEqual(target);
  });

  it("lets the loop sleep while the pointer rests, and may leave the cluster", () => {
    const layout = settled(clusterOf(...names(5)));
    layout.hold("node-5", { x: 0, y: 0 });
    expect(settle(layout)).toBeLessThan(120);
    layout.sync(clusterOf(...names(4)));
    layout.hold("node-5", { x: 9, y: 9 });
    layout.release();
    settle(layout);
    expect(places(layout)).toEqual(places(settled(clusterOf(...names(4)))));
  });
});

describe("a pinned node", () => {
  it.each([2, 3, 5, 15, 60])("pushes another one of %i aside, also a pinned one", (count) => {
    const layout = settled(clusterOf(...names(count)));
    const before = places(layout);
    const target = at(layout, "node-2");
    for (const uuid of ["node-1", "node-2"]) {
      layout.pin(uuid, target);
      expect(at(layout, uuid)).toEqual(target);
      settle(layout);
      expect(closest(layout)).toBeGreaterThan(1.3);
    }

    layout.unpinAll();
    settle(layout);
    expect(places(layout)).toEqual(before);
  });

  it("pulls its partners, who stay the same until it is unpinned", () => {
    const layout = settled(clusterOf(...names(5)));
    const lead = (partner: string): number => {
      layout.pin("node-1", { x: 0, y: -400 }, [["node-1", partner]]);
      settle(layout);
      return at(layout, "node-4").y - at(layout, "node-3").y;
    };

    expect(lead("node-3")).toBeGreaterThan(20);
    expect(lead("node-4")).toBeGreaterThan(20);
    layout.unpin("node-1");
    expect(lead("node-4")).toBeLessThan(-20);
  });

  it("stays on its side of a split, and returns to its pin afterwards", () => {
    const cluster = clusterOf(...names(3));
    const layout = settled(cluster);
    layout.pin("node-3", { x: 400, y: 0 });
    layout.sync(cluster, [{ members: ["node-3"] }, { members: names(2) }]);
    settle(layout);
    expect(names(3).map((uuid) => sideOf(layout, uuid))).toEqual([1, 1, 0]);
    layout.sync(cluster);
    settle(layout);
    expect(at(layout, "node-3")).toEqual({ x: 400, y: 0 });
  });

  it("has its pin again when it rejoins", () => {
    const layout = settled(clusterOf(...names(5)));
    layout.pin("node-5", { x: 77, y: -30 });
    layout.sync(clusterOf());
    expect(layout.pins.size).toBe(0);
    layout.sync(clusterOf(...names(5)));
    expect([at(layout, "node-5"), ...layout.pins]).toEqual([{ x: 77, y: -30 }, "node-5"]);
  });

  it("moves no other among thousands", () => {
    const layout = settled(clusterOf(...names(2_000)));
    layout.pin("node-1", at(layout, "node-2"));
    expect(layout.tick()).toBe(false);
  });
});
