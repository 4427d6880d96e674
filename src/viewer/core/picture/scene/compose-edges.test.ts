import { describe, expect, it } from "vitest";
import { createPictureFixture, edgesOf } from "#tests/support/core/picture-fixture.ts";
import { createSceneComposer } from "./compose-scene.ts";

const SIXTEEN = "abcdefghijklmnop".split("");

describe("the edges of a large cluster", () => {
  it("are there for two seconds, loops as long as their message, and come back", () => {
    const fixture = createPictureFixture(SIXTEEN);
    fixture.send(0, "a", "b");
    fixture.send(0, "b", "b");
    const compose = createSceneComposer(fixture.eventLog);
    const edgesAt = (at: number) => edgesOf(compose(fixture.at(at)).scene);
    expect(edgesAt(599)).toEqual(["0-1 level 0 flow 0", "1-1 level 0 flow 0"]);
    expect(edgesAt(600)).toEqual(["0-1 level 0 flow 0"]);
    expect(edgesAt(1_999)).toEqual(["0-1 level 0 flow 0"]);
    expect(edgesAt(2_000)).toEqual([]);
    fixture.send(2_100, "b", "a");
    expect(edgesAt(2_100)).toEqual(["0-1 level 0 flow 0"]);
  });

  it("are not drawn where all messages are lost, until one arrives", () => {
    const fixture = createPictureFixture(SIXTEEN);
    fixture.send(0, "a", "b", { outcome: "dropped" });
    const compose = createSceneComposer(fixture.eventLog);
    expect(edgesOf(compose(fixture.at(1)).scene)).toEqual([]);
    fixture.send(10, "a", "b");
    expect(edgesOf(compose(fixture.at(10)).scene)).toEqual(["0-1 level 0 flow 0"]);
  });

  it("are one line for both directions, and a loop for one's own", () => {
    const fixture = createPictureFixture(SIXTEEN);
    fixture.send(0, "a", "b");
    fixture.send(0, "b", "a");
    fixture.send(0, "b", "b");
    expect(edgesOf(createSceneComposer(fixture.eventLog)(fixture.at(1)).scene)).toEqual([
      "0-1 level 0 flow 0",
      "1-1 level 0 flow 0",
    ]);
  });

  it(
    "carry a flow as wide as the rate, until the last packet of it has landed",
    { tags: "long" },
    () => {
      const flowOf = (count: number): number => {
        const fixture = createPictureFixture(SIXTEEN);
        for (let n = 0; n < count; n++) fixture.send(0, "a", "b");
        return createSceneComposer(fixture.eventLog)(fixture.at(1)).scene.edges.flow[0] ?? 0;
      };

      const flows = [10, 40, 160, 5_000].map(flowOf);
      expect(flows[0]).toBe(0);
      expect(flows.toSorted((a, b) => a - b)).toEqual(flows);
      expect(new Set(flows).size).toBe(4);
      expect(flowOf(200_000)).toBeLessThan(24);

      const fixture = createPictureFixture(SIXTEEN);
      for (let n = 0; n < 100; n++) fixture.send(0, "a", "b");
      const compose = createSceneComposer(fixture.eventLog);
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
