import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { distance, instant } from "../../base/index.ts";
import { type Cluster, markStale, reduce } from "../../cluster/index.ts";
import {
  at,
  clusterOf,
  names,
  places,
  settle,
  settled,
  stateOf,
} from "#tests/support/core/layout-fixture.ts";
import { createLayout } from "./layout.ts";
import { memberLinks } from "./member-links.ts";

type Step =
  | { type: "role"; node: number; state: number }
  | { type: "state"; state: number; reversed: boolean }
  | { type: "reconnected" | "renamed" };

const STATES = ["leader", "candidate", "follower", "inactive|leader", "unknown", "current|", "odd"];

describe("nothing jumps", () => {
  const step: fc.Arbitrary<Step> = fc.oneof(
    fc.record({ type: fc.constant("role" as const), node: fc.nat(4), state: fc.nat(6) }),
    fc.record({ type: fc.constant("state" as const), state: fc.nat(6), reversed: fc.boolean() }),
    fc.constant({ type: "reconnected" as const }),
    fc.constant({ type: "renamed" as const }),
  );

  const taken = (cluster: Cluster, what: Step): Cluster => {
    const uuids = names(5);
    if (what.type === "reconnected") return markStale(cluster);

    if (what.type === "state") {
      const listed = what.reversed ? uuids.toReversed() : uuids;
      return reduce(cluster, stateOf(listed, STATES[what.state]), instant(1));
    }

    const node =
      what.type === "role"
        ? { uuid: `node-${what.node + 1}`, state: STATES[what.state] ?? "" }
        : { uuid: "node-3", commonName: "another name", addr: "10.0.0.1:67890" };

    return reduce(cluster, { type: "nodechange", action: "update", node }, instant(1));
  };

  it("when roles change, a state is repeated, or the connection comes back", async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 12 }), (steps) => {
        let cluster = clusterOf(...names(5));
        const layout = settled(cluster);
        const before = places(layout);
        const { version } = layout;
        for (const what of steps) {
          cluster = taken(cluster, what);
          layout.sync(cluster);
          expect(layout.tick()).toBe(false);
        }

        expect(places(layout)).toEqual(before);
        expect(layout.version).toBe(version);
      }),
      { numRuns: 60 },
    );
  });

  it("when a node is pinned where it stands", () => {
    const layout = settled(clusterOf(...names(5)));
    const before = places(layout);
    layout.pin("node-2", at(layout, "node-2"), [["node-1", "node-2"]]);
    expect(layout.tick()).toBe(false);
    expect(places(layout)).toEqual(before);
  });

  it("when somebody unknown is pinned or freed", () => {
    const layout = settled(clusterOf(...names(3)));
    const { version } = layout;
    layout.pin("nobody", { x: 1, y: 1 });
    layout.unpin("nobody");
    expect(layout.tick()).toBe(false);
    expect(layout.version).toBe(version);
    expect(layout.positionOf("nobody")).toBeUndefined();
  });
});

describe("a circle", () => {
  it("runs clockwise by name from the top, and rests at once", () => {
    const layout = createLayout();
    layout.sync(clusterOf("node-10", "node-2", "node-1"));
    expect(layout.tick()).toBe(false);
    const [first, second, third] = ["node-1", "node-2", "node-10"].map((uuid) =>
      layout.positionOf(uuid),
    );
    expect(first?.x).toBeCloseTo(0);
    expect(second?.x).toBeGreaterThan(100);
    expect(third?.x).toBeCloseTo(-(second?.x ?? 0));
    expect(second?.y).toBeCloseTo(third?.y ?? 0);
  });

  it("takes a newcomer in from outside, in 1.2 s and without a leap", () => {
    const layout = settled(clusterOf(...names(5)));
    const before = places(layout);
    layout.sync(clusterOf(...names(5), "new"));
    expect(places(layout, "new")).toEqual(before);

    const radius = (uuid: string): number => {
      const { x, y } = layout.positionOf(uuid) ?? { x: 0, y: 0 };
      return Math.hypot(x, y);
    };

    const start = radius("new");
    let longest = 0;
    let steps = 0;
    let last = names(5).map((uuid) => ({ ...layout.positionOf(uuid) }));
    while (layout.tick()) {
      steps += 1;
      const now = names(5).map((uuid) => ({ ...layout.positionOf(uuid) }));
      for (const [index, { x = 0, y = 0 }] of now.entries()) {
        const { x: oldX = 0, y: oldY = 0 } = last[index] ?? {};
        longest = Math.max(longest, distance({ x, y }, { x: oldX, y: oldY }));
      }
      last = now;
    }

    expect(radius("new")).toBeLessThan(start);
    expect(steps * 17).toBeCloseTo(1_200, -2);
    expect(longest).toBeLessThan(50);
    expect(places(layout)).toEqual(places(settled(clusterOf(...names(5), "new"))));
  });

  it("closes the gap of a node that left", () => {
    const layout = settled(clusterOf(...names(5)));
    layout.sync(clusterOf(...names(4)));
    settle(layout);
    expect(places(layout)).toEqual(places(settled(clusterOf(...names(4)))));
  });

  it("fills another room at once, and leaves pinned nodes where they are", () => {
    const layout = settled(clusterOf(...names(5)));
    layout.pin("node-1", { x: 5, y: 6 });
    const before = layout.positionOf("node-3")?.y ?? 0;
    layout.resize({ width: 1_560, height: 830 });
    expect(layout.tick()).toBe(false);
    expect(layout.positionOf("node-3")?.y).toBeGreaterThan(before + 50);
    expect(layout.positionOf("node-1")).toMatchObject({ x: 5, y: 6 });
  });
});

describe("more nodes", () => {
  const led = (leader: string, count = 25): Cluster =>
    reduce(
      clusterOf(...names(count)),
      { type: "nodechange", action: "update", node: { uuid: leader, state: "leader" } },
      instant(1),
    );

  it("have the leader in the middle, who swaps places with the next one", () => {
    const layout = settled(led("node-3"));
    const middle = layout.positionOf("node-3");
    const place = { ...layout.positionOf("node-9") };
    const others = places(layout, "node-3", "node-9");
    expect(middle?.x).toBeCloseTo(0);
    layout.sync(led("node-9"));
    expect(places(layout, "node-3", "node-9")).toEqual(others);
    expect(settle(layout)).toBe(18);
    expect(places(layout, "node-3", "node-9")).toEqual(others);
    expect(layout.positionOf("node-9")?.x).toBeCloseTo(0);
    expect(layout.positionOf("node-3")).toMatchObject({ x: place.x, y: place.y });
  });

  it("keep the last leader in the middle until there is another", () => {
    const layout = settled(led("node-3"));
    const before = places(layout);
    layout.sync(clusterOf(...names(25)));
    expect(layout.tick()).toBe(false);
    expect(places(layout)).toEqual(before);
  });

  it("have learners outside", () => {
    const voters = names(20);
    const nodes = [
      ...voters.map((uuid) => ({ uuid, commonName: uuid, state: "follower" })),
      ...names(10).map((uuid) => ({
        uuid: `l-${uuid}`,
        commonName: uuid,
        state: "follower|learner",
      })),
    ];

    const layout = settled(reduce(clusterOf(), { type: "state", nodes }, instant(0)));
    const away = (uuid: string): number => Math.abs(layout.positionOf(uuid)?.y ?? 0);
    expect(Math.max(...names(10).map((uuid) => away(`l-${uuid}`)))).toBeGreaterThan(
      Math.max(...voters.map(away)),
    );
  });
});

describe("saved positions", () => {
  it("bring pinned nodes back, as the first release wrote them", () => {
    const layout = createLayout();
    layout.restore(
      new Map([
        ["node-1", { x: 12.5, y: 300, pinned: true }],
        ["node-2", { x: 500, y: 500, pinned: false }],
      ]),
    );

    layout.sync(clusterOf(...names(5)));
    expect(layout.tick()).toBe(false);
    expect(layout.positionOf("node-1")).toMatchObject({ x: 12.5, y: 300 });
    expect([...layout.listPinnedPositions()]).toEqual([
      ["node-1", { x: 12.5, y: 300, pinned: true }],
    ]);
    layout.unpin("node-1");
    settle(layout);
    expect(places(layout)).toEqual(places(settled(clusterOf(...names(5)))));
    expect(layout.listPinnedPositions().size).toBe(0);
  });

  it("of nodes that left are bounded, and the oldest go first", () => {
    const layout = createLayout();
    const all = Array.from({ length: 6_000 }, (_, n) => `gone-${n}`);
    layout.restore(new Map(all.map((uuid) => [uuid, { x: 0, y: 0, pinned: true }])));
    expect(layout.listPinnedPositions().size).toBe(5_000);
    expect([
      layout.listPinnedPositions().has("gone-5999"),
      layout.listPinnedPositions().has("gone-1"),
    ]).toEqual([true, false]);
  });
});

describe("after members have left", () => {
  function shrunk(count: number) {
    const layout = settled(clusterOf(...names(count)));
    const cluster = clusterOf(...names(count).toSpliced(2, 2));
    layout.sync(cluster);
    settle(layout);
    return { layout, cluster };
  }

  it("a large cluster closes its gaps on request", () => {
    const { layout, cluster } = shrunk(30);
    const even = places(settled(cluster));
    expect(places(layout)).not.toEqual(even);
    layout.closeGaps();
    settle(layout);
    expect(places(layout)).toEqual(even);
  });

  it.each([7, 30])("a copy of the layout of %i has the same places and pins", (count) => {
    const { layout, cluster } = shrunk(count);
    layout.pin("node-2", { x: 40, y: -30 }, memberLinks(cluster.nodes));
    settle(layout);
    const copy = layout.copyTo(layout.bounds);
    copy.sync(cluster);
    settle(copy);
    expect([...copy.listPinnedPositions().keys()]).toEqual(["node-2"]);

    for (const uuid of layout.uuids) {
      expect(distance(at(copy, uuid), at(layout, uuid))).toBeLessThan(1);
    }
  });
});
