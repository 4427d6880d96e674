import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createSceneComposer } from "./compose-scene.ts";
import { createPictureFixture, packetsOf } from "#tests/support/core/picture-fixture.ts";
import { shortOrLong } from "#tests/support/core/long.ts";

/** A burst on one of the lanes, and how long it is until the next. */
const burst = fc.record({
  edge: fc.constantFrom("ab", "ba", "bc", "cc", "dz"),
  count: fc.integer({ min: 0, max: 120 }),
  details: fc.constantFrom("heartbeat", "append"),
  outcome: fc.constantFrom("delivered", "delivered", "delivered", "dropped", "refused"),
  pause: fc.integer({ min: 1, max: 250 }),
});

describe("reading on from frame to frame", () => {
  it("shows what reading everything again would show", { tags: "long" }, async () => {
    await fc.assert(
      fc.property(fc.array(burst, { maxLength: 40 }), fc.boolean(), (bursts, isLossy) => {
        const fixture = createPictureFixture(["a", "b", "c", "d"]);
        const compose = createSceneComposer(fixture.eventLog);
        const hiddenKinds = new Set<string>();
        let now = 0;
        for (const { edge, count, details, outcome, pause } of bursts) {
          const [source = "", target = ""] = edge;
          const more = isLossy ? ({ details, outcome } as const) : { details };
          for (let n = 0; n < count; n++) fixture.send(now + n / count, source, target, more);
          now += pause;
          const { scene } = compose(fixture.at(now, { hiddenKinds }));
          const fresh = createSceneComposer(fixture.eventLog)(fixture.at(now, { hiddenKinds }));
          expect(packetsOf(scene)).toEqual(packetsOf(fresh.scene));

          expect([scene.inFlight, scene.packetsPerSymbol]).toEqual([
            fresh.scene.inFlight,
            fresh.scene.packetsPerSymbol,
          ]);
        }
      }),
      { numRuns: shortOrLong(20, 60) },
    );
  });

  it("notices that a kind was switched off, that a node left, and that motion came back", () => {
    const fixture = createPictureFixture(["a", "b", "c"]);
    const compose = createSceneComposer(fixture.eventLog);
    for (let n = 0; n < 40; n++) {
      fixture.send(n, "a", "b", { details: n % 2 ? "append" : "heartbeat" });
      fixture.send(n, "b", "c");
    }

    expect(compose(fixture.at(50)).scene.inFlight).toBe(80);
    const hiddenKinds = new Set(["append"]);
    expect(compose(fixture.at(60, { hiddenKinds })).scene.inFlight).toBe(60);
    expect(compose(fixture.at(70)).scene.inFlight).toBe(80);
    expect(compose(fixture.at(80, { reducedMotion: true })).scene.inFlight).toBe(80);
    expect(compose(fixture.at(90)).scene.inFlight).toBe(80);
    fixture.state(95, ["a", "b"]);
    expect(compose(fixture.at(100)).scene.inFlight).toBe(40);
    expect(compose(fixture.at(90)).scene.inFlight).toBe(40);
  });

  it("goes on when the ring has forgotten what was in flight", () => {
    const fixture = createPictureFixture(["a", "b"], 1_024);
    const compose = createSceneComposer(fixture.eventLog);
    for (let frame = 0; frame < 20; frame++) {
      for (let n = 0; n < 300; n++) fixture.send(frame * 16, "a", "b");
      const { scene } = compose(fixture.at(frame * 16));
      const fresh = createSceneComposer(fixture.eventLog)(fixture.at(frame * 16));
      expect(packetsOf(scene)).toEqual(packetsOf(fresh.scene));
      expect(scene.inFlight).toBe(fresh.scene.inFlight);
    }

    expect(fixture.eventLog.first).toBeGreaterThan(4_000);
  });
});
