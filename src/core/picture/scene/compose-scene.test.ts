import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { NODE_STATUSES } from "../theme/index.ts";
import { createSceneComposer } from "./compose-scene.ts";
import {
  edgesOf,
  createPictureFixture,
  effectsOf,
  nodesOf,
  packetsOf,
} from "../../../../testing/core/picture-fixture.ts";
import { NODE_FLAG, type Scene } from "./scene.ts";
import { shortOrLong } from "../../../../testing/core/long.ts";

const FIVE = ["a", "b", "c", "d", "e"];
/** The weight of a flow is looked at a few times a second, so it may lag: it is left out. */
const withoutFlow = (scene: Scene) => edgesOf(scene).map((edge) => edge.replace(/ flow .*/, ""));
const all = (scene: Scene) => ({
  nodes: nodesOf(scene),
  edges: withoutFlow(scene),
  packets: packetsOf(scene),
  moments: effectsOf(scene),
  summary: [scene.inFlight, scene.packetsPerSymbol, scene.greyed, scene.theme],
});

type Fixture = ReturnType<typeof createPictureFixture>;

describe("a node that can't do the work of its role", () => {
  const shown = (states: Readonly<Record<string, string>>, isLastKnown = false) => {
    const fixture = createPictureFixture(["a", "b", "c"]);
    for (const [uuid, state] of Object.entries(states)) fixture.become(0, uuid, state);
    const { scene } = createSceneComposer(fixture.timeline)(fixture.at(0, { isLastKnown }));
    const { labels, nodes } = scene;
    const ring = (node: number) => ((nodes.flags[node] ?? 0) & NODE_FLAG.hindered ? "(ring) " : "");
    return labels
      .toSorted((a, b) => a.node - b.node)
      .map(({ node, detail }) => ring(node) + detail.replace(/ for .*/, ""));
  };

  it.each([
    [{ a: "leader", c: "follower|isolated" }, ["leader", "follower", "(ring) cut off"]],
    [{ a: "leader|isolated", b: "leader" }, ["(ring) cut off", "leader", "follower"]],
    [{ a: "leader", b: "inactive", c: "inactive" }, ["(ring) no majority", "down", "down"]],
    [{ a: "leader", b: "unreachable", c: "inactive" }, ["leader", "unreachable", "down"]],
    [{ a: "leader", c: "inactive|isolated" }, ["leader", "follower", "down"]],
  ])("is marked: %j", (states, labels) => {
    expect(shown(states)).toEqual(labels);
  });

  it("is called a learner while it follows", () => {
    const states = { a: "leader", b: "follower|learner", c: "follower|learner|isolated" };
    expect(shown(states)).toEqual(["leader", "learner", "(ring) cut off"]);
  });

  it("has its last known role, as all have, once no message confirms it", () => {
    expect(shown({ a: "leader" }, true)).toEqual([
      "leader, last known",
      "follower, last known",
      "follower, last known",
    ]);
  });
});

describe("the picture", () => {
  it("of three small nodes on a phone has the role of each", () => {
    const fixture = createPictureFixture(["a", "b", "c"]);
    const size = { width: 390, height: 328 };
    fixture.layout.resize(size);
    const { scene } = createSceneComposer(fixture.timeline)(fixture.at(0, { size }));
    expect(scene.labels.map(({ size: font, detail }) => `${font} ${detail}`)).toEqual(
      Array.from({ length: 3 }, () => "12 follower"),
    );
  });

  it("of a small cluster, as text", () => {
    const fixture = createPictureFixture(FIVE);
    fixture.become(1_000, "a", "leader");
    fixture.become(1_000, "b", "current|");
    fixture.become(1_000, "c", "inactive|leader");
    fixture.become(1_000, "d", "candidate");
    fixture.send(1_500, "a", "b");
    fixture.send(1_700, "b", "a", { details: "heartbeat-reply" });
    fixture.send(1_750, "d", "d", { details: "write" });
    fixture.send(1_750, "d", "ghost-1", { details: "request-vote" });
    const { scene } = createSceneComposer(fixture.timeline)(fixture.at(1_800, { selected: "b" }));
    expect(all(scene)).toMatchInlineSnapshot(`
      {
        "edges": [
          "0-1 level 0",
          "3-3 level 0",
          "3-5 level 0",
        ],
        "moments": [],
        "nodes": [
          "a leader at 400.0 89.5 marks 64",
          "b follower at 626.4 254.0 marks 5",
          "c inactive at 539.9 520.0 marks 0",
          "d candidate at 260.1 520.0 marks 0",
          "e follower at 173.6 254.0 marks 0",
          "ghost-1 ghost at 173.4 178.8 marks 0",
        ],
        "packets": [
          "heartbeat at 515.1 176.8 towards 3",
          "write at 254.1 482.0 towards 19",
          "request-vote at 248.2 461.0 towards 23",
        ],
        "summary": [
          3,
          1,
          false,
          "dark",
        ],
      }
    `);
  });

  it(
    "is a function of timeline, instant, positions and selection: however one came there",
    { tags: "long" },
    () => {
      const sent = fc.record({
        at: fc.nat(3_000),
        ends: fc.tuple(fc.constantFrom(...FIVE, "", "ghost"), fc.constantFrom(...FIVE)),
        details: fc.constantFrom("heartbeat", "write", "strange"),
        outcome: fc.constantFrom("delivered" as const, "dropped" as const),
        latencyMs: fc.constantFrom(0, 20, 900, 2_500),
      });
      const compose = fc.record({
        at: fc.oneof(fc.nat(4_000), fc.constantFrom(1_600, 20_000, 90_000, 700_000)),
        selected: fc.constantFrom(undefined, "a", "nobody"),
        hiddenKinds: fc.constantFrom(new Set<string>(), new Set(["write"]), new Set(["heartbeat"])),
        reducedMotion: fc.boolean(),
        greyed: fc.boolean(),
        camera: fc.constantFrom({ x: 0, y: 0, scale: 1 }, { x: 30, y: -9, scale: 2.5 }),
      });
      const walk = fc.array(compose, { minLength: 1, maxLength: 8 });
      fc.assert(
        fc.property(fc.array(sent, { maxLength: 60 }), walk, (events, looks) => {
          const fixture = createPictureFixture(FIVE);
          for (const { at, ends, ...more } of events.toSorted((a, b) => a.at - b.at)) {
            fixture.send(at, ends[0], ends[1], more);
          }
          fixture.become(3_100, "c", "leader");
          fixture.state(3_200, ["a", "b", "c", "d"]);
          const walked = createSceneComposer(fixture.timeline);
          for (const { at, ...more } of looks) {
            const there = all(walked(fixture.at(at, more)).scene);
            const fresh = all(createSceneComposer(fixture.timeline)(fixture.at(at, more)).scene);
            expect(there).toEqual(fresh);
          }
        }),
        { numRuns: shortOrLong(40, 150) },
      );
    },
  );

  it("shows ghosts, and drops no mark of a node", () => {
    const fixture = createPictureFixture(["a"]);
    fixture.send(0, "a", "somebody-unknown");
    fixture.layout.pin("a", { x: 0, y: 0 });
    const looked = fixture.at(10, { selected: "a", hovered: "a" });
    const { nodes } = createSceneComposer(fixture.timeline)(looked).scene;
    expect([nodes.count, nodes.status[1]]).toEqual([2, NODE_STATUSES.indexOf("ghost")]);
    expect((nodes.flags[0] ?? 0) & ~NODE_FLAG.labelAbove).toBe(
      NODE_FLAG.selected | NODE_FLAG.hovered | NODE_FLAG.pinned,
    );
  });

  it("hides kinds without touching the timeline", () => {
    const fixture = createPictureFixture(FIVE);
    fixture.send(0, "a", "b", { details: "write" });
    fixture.send(0, "a", "b", { details: "heartbeat" });
    const compose = createSceneComposer(fixture.timeline);
    const before = [fixture.timeline.next, ...fixture.timeline.traffic.byKind];
    const kindsWithout = (...hidden: string[]) =>
      packetsOf(compose(fixture.at(100, { hiddenKinds: new Set(hidden) })).scene).map(
        (packet) => packet.split(" ")[0],
      );
    expect(kindsWithout("write")).toEqual(["heartbeat"]);
    expect(kindsWithout("write", "heartbeat")).toEqual([]);
    expect(kindsWithout()).toEqual(["write", "heartbeat"]);
    expect([fixture.timeline.next, ...fixture.timeline.traffic.byKind]).toEqual(before);
  });
});

describe("edges", () => {
  it("are there for two seconds, loops as long as their message, and come back", () => {
    const fixture = createPictureFixture(["a", "b"]);
    fixture.send(0, "a", "b");
    fixture.send(0, "b", "b");
    const compose = createSceneComposer(fixture.timeline);
    const edgesAt = (at: number) => edgesOf(compose(fixture.at(at)).scene);
    expect(edgesAt(599)).toEqual(["0-1 level 0 flow 0", "1-1 level 0 flow 0"]);
    expect(edgesAt(600)).toEqual(["0-1 level 0 flow 0"]);
    expect(edgesAt(1_999)).toEqual(["0-1 level 0 flow 0"]);
    expect(edgesAt(2_000)).toEqual([]);
    fixture.send(2_100, "b", "a");
    expect(edgesAt(2_100)).toEqual(["0-1 level 0 flow 0"]);
  });

  it("are not drawn where all messages are lost, until one arrives", () => {
    const fixture = createPictureFixture(["a", "b"]);
    fixture.send(0, "a", "b", { outcome: "dropped" });
    const compose = createSceneComposer(fixture.timeline);
    expect(edgesOf(compose(fixture.at(1)).scene)).toEqual([]);
    fixture.send(10, "a", "b");
    expect(edgesOf(compose(fixture.at(10)).scene)).toEqual(["0-1 level 0 flow 0"]);
  });

  it("are one line for both directions, and a loop for one's own", () => {
    const fixture = createPictureFixture(["a", "b"]);
    fixture.send(0, "a", "b");
    fixture.send(0, "b", "a");
    fixture.send(0, "b", "b");
    expect(edgesOf(createSceneComposer(fixture.timeline)(fixture.at(1)).scene)).toEqual([
      "0-1 level 0 flow 0",
      "1-1 level 0 flow 0",
    ]);
  });

  it(
    "carry a flow as wide as the rate, until the last packet of it has landed",
    { tags: "long" },
    () => {
      const flowOf = (count: number): number => {
        const fixture = createPictureFixture(["a", "b"]);
        for (let n = 0; n < count; n++) fixture.send(0, "a", "b");
        return createSceneComposer(fixture.timeline)(fixture.at(1)).scene.edges.flow[0] ?? 0;
      };
      const flows = [10, 40, 160, 5_000].map(flowOf);
      expect(flows[0]).toBe(0);
      expect(flows.toSorted((a, b) => a - b)).toEqual(flows);
      expect(new Set(flows).size).toBe(4);
      expect(flowOf(200_000)).toBeLessThan(24);

      const fixture = createPictureFixture(["a", "b"]);
      for (let n = 0; n < 100; n++) fixture.send(0, "a", "b");
      const compose = createSceneComposer(fixture.timeline);
      compose(fixture.at(590));
      const over = compose(fixture.at(601));
      expect(over.isMoving).toBe(false);
      // What is left of the flow is not left standing until the edge happens to fade.
      expect(over.nextChangeAt).toBeLessThanOrEqual(601 + 250);
      const { scene, backdropChanged } = compose(fixture.at(over.nextChangeAt));
      expect([scene.edges.flow[0], backdropChanged]).toEqual([0, true]);
    },
  );
});

describe("with reduced motion", () => {
  it("packets stand in the middle of their way as long as they would fly", () => {
    const fixture = createPictureFixture(["a", "b", "c"]);
    fixture.send(1_000, "a", "b");
    fixture.become(1_000, "c", "leader");
    const compose = createSceneComposer(fixture.timeline);
    const middle = packetsOf(compose(fixture.at(1_300)).scene);
    for (const at of [1_010, 1_300, 1_599]) {
      const { scene } = compose(fixture.at(at, { reducedMotion: true }));
      expect(packetsOf(scene)).toEqual(middle);
      expect(scene.sweeps).toEqual([]);
    }
    expect(compose(fixture.at(1_601, { reducedMotion: true })).scene.packets.count).toBe(0);
  });
});

describe("moments", () => {
  const sweeps = (fixture: Fixture, at: number) =>
    createSceneComposer(fixture.timeline)(fixture.at(at)).scene.sweeps.length;

  it("a leader that won before our eyes sweeps once", () => {
    const fixture = createPictureFixture(["a", "b"]);
    fixture.become(1_000, "a", "leader");
    fixture.become(1_200, "a", "current|leader");
    expect([999, 1_000, 1_599, 1_600].map((at) => sweeps(fixture, at))).toEqual([0, 1, 1, 0]);
    const paused = fixture.at(1_300, { standsStill: true });
    expect(createSceneComposer(fixture.timeline)(paused).scene.sweeps).toEqual([]);
  });

  it.each([
    [
      "a leader that the first state tells",
      (fixture: Fixture) => fixture.state(10, ["x"], "leader"),
    ],
    ["a leader that joins as one", (fixture: Fixture) => fixture.become(10, "new", "leader")],
    [
      "a ghost that turns out to lead",
      (fixture: Fixture) => {
        fixture.send(5, "ghost", "a");
        fixture.become(10, "ghost", "leader");
      },
    ],
    ["a candidate", (fixture: Fixture) => fixture.become(10, "a", "candidate")],
  ])("%s does not", (_, happen) => {
    const fixture = createPictureFixture(["a", "b"]);
    happen(fixture);
    expect(sweeps(fixture, 20)).toBe(0);
  });

  it("a node that left fades where it was, and then the picture rests", () => {
    const fixture = createPictureFixture(["a", "b"]);
    fixture.state(1_000, ["a"]);
    const compose = createSceneComposer(fixture.timeline);
    const during = compose(fixture.at(1_400));
    expect(effectsOf(during.scene)).toEqual(["b follower leaves, 0.5"]);
    expect([during.isMoving, during.backdropChanged]).toEqual([true, true]);
    expect(compose(fixture.at(1_790)).backdropChanged).toBe(true);
    // Once more, so that the last of it goes.
    const over = compose(fixture.at(1_800));
    expect([over.scene.departures.length, over.isMoving, over.backdropChanged]).toEqual([
      0,
      false,
      true,
    ]);
    expect(compose(fixture.at(1_810)).backdropChanged).toBe(false);
  });

  it("are bounded when thousands leave at once", () => {
    const fixture = createPictureFixture(Array.from({ length: 3_000 }, (_, n) => `n${n}`));
    fixture.state(100, ["n0"]);
    const { departures } = createSceneComposer(fixture.timeline)(fixture.at(110)).scene;
    expect(departures.length).toBeGreaterThan(0);
    expect(departures.length).toBeLessThanOrEqual(64);
  });
});
