import { describe, expect, it } from "vitest";
import { createSceneComposer } from "./compose-scene.ts";
import { createPictureFixture } from "#tests/support/core/picture-fixture.ts";

const FIVE = ["a", "b", "c", "d", "e"];
type Fixture = ReturnType<typeof createPictureFixture>;

describe("what need not be drawn", () => {
  it("the backdrop, when only packets move", () => {
    const fixture = createPictureFixture(FIVE);
    fixture.send(0, "a", "b");
    fixture.send(100, "a", "b");
    const compose = createSceneComposer(fixture.eventLog);
    expect(compose(fixture.at(110)).backdropChanged).toBe(true);

    for (let at = 120; at < 690; at += 16) {
      expect(compose(fixture.at(at))).toMatchObject({ backdropChanged: false, isMoving: true });
    }

    const idle = compose(fixture.at(710));
    expect(idle).toMatchObject({ backdropChanged: false, isMoving: false, nextChangeAt: 10_250 });
    expect(compose(fixture.at(idle.nextChangeAt)).backdropChanged).toBe(true);
  });

  it("a moment, as long as no time goes by", () => {
    const fixture = createPictureFixture(["a", "b"]);
    fixture.state(1_000, ["a"]);
    const compose = createSceneComposer(fixture.eventLog);
    expect(compose(fixture.at(1_400)).backdropChanged).toBe(true);
    expect(compose(fixture.at(1_400)).backdropChanged).toBe(false);
    expect(compose(fixture.at(1_500)).backdropChanged).toBe(true);
  });

  it("anything at all, ever, in a cluster that said nothing", () => {
    const fixture = createPictureFixture(FIVE);
    const compose = createSceneComposer(fixture.eventLog);
    compose(fixture.at(10));
    expect(compose(fixture.at(20))).toMatchObject({ backdropChanged: false, isMoving: false });
    expect(compose(fixture.at(20)).nextChangeAt).toBe(Infinity);
  });

  it.each([
    ["another node is selected", (fixture: Fixture) => fixture.at(20, { selected: "a" })],
    ["the pointer is on a node", (fixture: Fixture) => fixture.at(20, { hovered: "a" })],
    ["the picture is greyed", (fixture: Fixture) => fixture.at(20, { greyed: true })],
    ["the theme is another", (fixture: Fixture) => fixture.at(20, { theme: "light" })],
    [
      "the camera moved",
      (fixture: Fixture) => fixture.at(20, { camera: { x: 1, y: 0, scale: 1 } }),
    ],
    [
      "the stage has another size",
      (fixture: Fixture) => fixture.at(20, { size: { width: 9, height: 9 } }),
    ],
  ])("but all, when %s", (_, change) => {
    const fixture = createPictureFixture(FIVE);
    const compose = createSceneComposer(fixture.eventLog);
    compose(fixture.at(10));
    expect(compose(change(fixture)).backdropChanged).toBe(true);
    expect(compose(change(fixture)).scene.nodes.count).toBe(5);
  });

  it.each([
    ["a role changed", (fixture: Fixture) => fixture.become(15, "a", "leader")],
    ["a node was dragged", (fixture: Fixture) => fixture.layout.pin("a", { x: 3, y: 4 })],
    ["an edge is new", (fixture: Fixture) => fixture.send(15, "d", "e")],
  ])("and all, when %s", (_, happen) => {
    const fixture = createPictureFixture(FIVE);
    const compose = createSceneComposer(fixture.eventLog);
    compose(fixture.at(10));
    happen(fixture);
    expect(compose(fixture.at(20)).backdropChanged).toBe(true);
  });
});
