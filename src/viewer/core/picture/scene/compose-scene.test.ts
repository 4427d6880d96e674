import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { NODE_STATUSES } from "../theme/index.ts";
import { createSceneComposer } from "./compose-scene.ts";
import {
  arrowsOf,
  textsOf,
  createPictureFixture,
  effectsOf,
  nodesOf,
  packetsOf,
} from "#tests/support/core/picture-fixture.ts";
import { NODE_FLAG, type Scene } from "./scene.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

const FIVE = ["a", "b", "c", "d", "e"];
const all = (scene: Scene) => ({
  nodes: nodesOf(scene),
  arrows: arrowsOf(scene),
  texts: textsOf(scene),
  packets: packetsOf(scene),
  moments: effectsOf(scene),
  summary: [scene.inFlight, scene.packetsPerSymbol, scene.greyed, scene.theme],
});

type Fixture = ReturnType<typeof createPictureFixture>;

describe("a node that can't do the work of its role", () => {
  const shown = (states: Readonly<Record<string, string>>, isLastKnown = false) => {
    const fixture = createPictureFixture(["a", "b", "c"]);
    for (const [uuid, state] of Object.entries(states)) fixture.become(0, uuid, state);
    const { scene } = createSceneComposer(fixture.eventLog)(fixture.at(0, { isLastKnown }));
    const { labels, nodes } = scene;
    const ring = (node: number) => ((nodes.flags[node] ?? 0) & NODE_FLAG.hindered ? "(ring) " : "");
    return labels
      .toSorted((a, b) => a.node - b.node)
      .map(({ node, detail }) => ring(node) + detail.replace(/ for .*/, ""));
  };

  it.each([
    [{ a: "leader", c: "follower|isolated" }, ["leader", "follower", "(ring) cut off"]],
    [{ a: "leader|isolated", b: "leader" }, ["(ring) leader, cut off", "leader", "follower"]],
    [
      { a: "leader", b: "inactive", c: "inactive" },
      ["(ring) leader, no majority", "inactive", "inactive"],
    ],
    [{ a: "leader", b: "unreachable", c: "inactive" }, ["leader", "unreachable", "inactive"]],
    [{ a: "leader", c: "inactive|isolated" }, ["leader", "follower", "inactive"]],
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
    const { scene } = createSceneComposer(fixture.eventLog)(fixture.at(0, { size }));
    expect(scene.labels.map(({ size: font, detail }) => `${font} ${detail}`)).toEqual(
      Array.from({ length: 3 }, () => "18 follower"),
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
    const { scene } = createSceneComposer(fixture.eventLog)(fixture.at(1_800, { selected: "b" }));

    expect(all(scene)).toMatchInlineSnapshot(`
      {
        "arrows": [
          "a → b heartbeat 1.5",
          "b ⇢ a heartbeat-reply 1.5",
          "d → d write 2.5",
          "d → ghost-1 request-vote 2.5",
        ],
        "moments": [],
        "nodes": [
          "a leader at 400.0 68.5 marks 0",
          "b follower at 659.0 245.4 marks 69",
          "c inactive at 560.1 531.5 marks 0",
          "d candidate at 239.9 531.5 marks 0",
          "e follower at 141.0 245.4 marks 0",
          "ghost-1 ghost at 204.6 156.4 marks 0",
        ],
        "packets": [
          "heartbeat at 527.3 172.1 towards 3",
          "write at 230.9 475.0 towards 19",
          "request-vote at 242.9 445.7 towards 24",
        ],
        "summary": [
          3,
          1,
          false,
          "dark",
        ],
        "texts": [
          "write",
          "request-vote",
          "heartbeat",
          "heartbeat-reply",
        ],
      }
    `);
  });

  it(
    "is a function of event log, instant, positions and selection: however one came there",
    { tags: "long" },
    async () => {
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
      await fc.assert(
        fc.property(fc.array(sent, { maxLength: 60 }), walk, (events, looks) => {
          const fixture = createPictureFixture(FIVE);
          for (const { at, ends, ...more } of events.toSorted((a, b) => a.at - b.at)) {
            fixture.send(at, ends[0], ends[1], more);
          }

          fixture.become(3_100, "c", "leader");
          fixture.state(3_200, ["a", "b", "c", "d"]);
          const walked = createSceneComposer(fixture.eventLog);
          for (const { at, ...more } of looks) {
            const there = all(walked(fixture.at(at, more)).scene);
            const fresh = all(createSceneComposer(fixture.eventLog)(fixture.at(at, more)).scene);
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
    const { nodes } = createSceneComposer(fixture.eventLog)(looked).scene;
    expect([nodes.count, nodes.status[1]]).toEqual([2, NODE_STATUSES.indexOf("ghost")]);
    expect((nodes.flags[0] ?? 0) & ~NODE_FLAG.labelAbove).toBe(
      NODE_FLAG.selected | NODE_FLAG.hovered | NODE_FLAG.pinned,
    );
  });

  it("hides kinds without touching the event log", () => {
    const fixture = createPictureFixture(FIVE);
    fixture.send(0, "a", "b", { details: "write" });
    fixture.send(0, "a", "b", { details: "heartbeat" });
    const compose = createSceneComposer(fixture.eventLog);
    const before = [fixture.eventLog.next, ...fixture.eventLog.traffic.byKind];

    const kindsWithout = (...hidden: string[]) =>
      packetsOf(compose(fixture.at(100, { hiddenKinds: new Set(hidden) })).scene).map(
        (packet) => packet.split(" ")[0],
      );

    expect(kindsWithout("write")).toEqual(["heartbeat"]);
    expect(kindsWithout("write", "heartbeat")).toEqual([]);
    expect(kindsWithout()).toEqual(["write", "heartbeat"]);
    expect([fixture.eventLog.next, ...fixture.eventLog.traffic.byKind]).toEqual(before);
  });
});

describe("with reduced motion", () => {
  it("packets stand in the middle of their way as long as they would fly", () => {
    const fixture = createPictureFixture(["a", "b", "c"]);
    fixture.send(1_000, "a", "b");
    fixture.become(1_000, "c", "leader");
    const compose = createSceneComposer(fixture.eventLog);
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
    createSceneComposer(fixture.eventLog)(fixture.at(at)).scene.sweeps.length;

  it("a leader that won before our eyes sweeps once", () => {
    const fixture = createPictureFixture(["a", "b"]);
    fixture.become(1_000, "a", "leader");
    fixture.become(1_200, "a", "current|leader");
    expect([999, 1_000, 1_599, 1_600].map((at) => sweeps(fixture, at))).toEqual([0, 1, 1, 0]);
    const paused = fixture.at(1_300, { standsStill: true });
    expect(createSceneComposer(fixture.eventLog)(paused).scene.sweeps).toEqual([]);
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
    const compose = createSceneComposer(fixture.eventLog);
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
    const { departures } = createSceneComposer(fixture.eventLog)(fixture.at(110)).scene;
    expect(departures.length).toBeGreaterThan(0);
    expect(departures.length).toBeLessThanOrEqual(64);
  });
});
