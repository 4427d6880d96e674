import { describe, expect, it } from "vitest";
import { pointOn } from "../arrows/index.ts";
import { createSceneComposer } from "./compose-scene.ts";
import type { Flight } from "./flights.ts";
import { createPictureFixture } from "#tests/support/core/picture-fixture.ts";

/** Where a packet is by its flight alone. */
function placeOf({ startsAt, durationMs, from, to, curve }: Flight, at: number) {
  return pointOn(curve, from + ((to - from) * (at - startsAt)) / durationMs);
}

describe("flights", () => {
  it.each([
    ["a message", { source: "a", target: "b" }],
    ["its reply", { source: "b", target: "a" }],
    ["a slow one", { source: "a", target: "b", latencyMs: 2_000 }],
    ["a lost one", { source: "a", target: "c", latencyMs: 900, outcome: "dropped" }],
    ["a refused one", { source: "a", target: "c", outcome: "refused" }],
    ["one to oneself", { source: "c", target: "c" }],
  ] as const)("take %s where the scene has it, at every instant", (_, message) => {
    const fixture = createPictureFixture(["a", "b", "c"]);
    const { source, target, ...more } = message;
    fixture.send(100, source, target, more);
    const compose = createSceneComposer(fixture.eventLog);
    const [flight] = compose(fixture.at(101)).flights();
    if (flight === undefined) throw new Error("Nothing flies.");

    const end = flight.startsAt + flight.durationMs;
    for (let at = 101; at < end; at += 7) {
      const { packets } = compose(fixture.at(at)).scene;
      const { x, y } = placeOf(flight, at);
      expect(packets.count).toBe(1);
      expect([x, y]).toEqual([
        expect.closeTo(packets.x[0] ?? 0, 2),
        expect.closeTo(packets.y[0] ?? 0, 2),
      ]);
    }

    expect(compose(fixture.at(end + 1)).scene.packets.count).toBe(0);
  });

  it.each([
    ["request-vote-reply", true, "vote-granted"],
    ["request-vote-reply", false, "vote-refused"],
    ["vote-granted", undefined, "vote-granted"],
  ])("start a %s (granted: %s) when its request has landed", (details, granted, kind) => {
    const fixture = createPictureFixture(["a", "b"]);
    fixture.send(100, "a", "b", { details: "request-vote" });
    fixture.send(101, "b", "a", { details, payload: { granted } });
    const compose = createSceneComposer(fixture.eventLog);
    const waiting = compose(fixture.at(699));
    expect(waiting.flights()).toMatchObject([{ kind: "request-vote" }]);
    expect(waiting.nextChangeAt).toBe(700);
    expect(compose(fixture.at(701)).flights()).toMatchObject([{ kind, startsAt: 700 }]);
    expect(compose(fixture.at(1_301)).scene.inFlight).toBe(0);
  });

  it("leave out hidden kinds, and follow a camera that moves", () => {
    const fixture = createPictureFixture(["a", "b"]);
    fixture.send(0, "a", "b", { details: "write" });
    fixture.send(0, "a", "b");
    const compose = createSceneComposer(fixture.eventLog);
    const [before] = compose(fixture.at(10, { hiddenKinds: new Set(["write"]) })).flights();
    const moved = compose(fixture.at(20, { camera: { x: 30, y: 0, scale: 1 } })).flights();
    expect(moved.map(({ kind }) => kind)).toEqual(["write", "heartbeat"]);
    expect(moved[1]?.seq).toBe(before?.seq);
    expect(moved[1]?.curve.x).toBeCloseTo((before?.curve.x ?? 0) - 30);
  });

  it("stand in the middle of the way where motion is reduced", () => {
    const fixture = createPictureFixture(["a", "b"]);
    fixture.send(0, "a", "b");
    const compose = createSceneComposer(fixture.eventLog);
    const [flight] = compose(fixture.at(10, { reducedMotion: true })).flights();
    const { packets } = compose(fixture.at(300)).scene;
    expect(flight?.to).toEqual(flight?.from);
    expect(flight && placeOf(flight, 10).x).toBeCloseTo(packets.x[0] ?? 0, 2);
    expect(flight && placeOf(flight, 10).y).toBeCloseTo(packets.y[0] ?? 0, 2);
  });
});
