import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { FakeCanvas, FakeImageData } from "#tests/support/app/fake-canvas.ts";
import { createPictureFixture } from "#tests/support/core/picture-fixture.ts";
import { type PictureInput, createSceneComposer } from "#viewer/core/picture/scene/index.ts";
import { ElectionTimers } from "#workbench/core/stream/stream-state/index.ts";
import { ScenePainter } from "#viewer/app/paint/index.ts";
import { GraphCanvas } from "#viewer/app/graph/graph-canvas.ts";
import { TimerLayer } from "#viewer/app/graph/timer-layer.ts";

const nothing = (): void => undefined;

/** Stands in for every element. Animations do nothing. */
class FakeElement extends FakeCanvas {
  readonly style = {};
  setAttribute = nothing;
  addEventListener = nothing;
  append = nothing;
  prepend = nothing;
  after = nothing;
  remove = nothing;
  animate = () => ({ cancel: nothing, effect: { setKeyframes: nothing } });
}

beforeEach(() => {
  vi.stubGlobal("ImageData", FakeImageData);
  vi.stubGlobal("Path2D", String);
  vi.stubGlobal("document", { createElement: () => new FakeElement(), timeline: {} });
});

afterEach(() => {
  vi.unstubAllGlobals();
});

interface Options extends Partial<PictureInput> {
  readonly isLive?: boolean;
  readonly isSettling?: boolean;
  readonly isStep?: boolean;
  readonly pixelRatio?: number;
  readonly timers?: ElectionTimers;
}

/** A canvas with three nodes. `draw` says in words how it has painted the frame. */
function stage() {
  const fixture = createPictureFixture(["a", "b", "c"]);
  const compose = createSceneComposer(fixture.eventLog);
  const canvas = new GraphCanvas(new FakeElement() as unknown as HTMLElement, nothing);
  let painted = "";

  vi.spyOn(ScenePainter.prototype, "paintDirectly").mockImplementation(() => {
    painted = "directly";
  });
  vi.spyOn(ScenePainter.prototype, "paint").mockImplementation(function (
    this: ScenePainter,
    _,
    backdropChanged,
    withoutPackets,
  ) {
    this.isBlank = false;
    painted = `${backdropChanged ? "new" : "same"} backdrop${withoutPackets ? "" : " and packets"}`;
  });

  const draw = (at: number, options: Options = {}): string => {
    const { isLive = true, isSettling = false, isStep = false, pixelRatio = 1, timers } = options;
    const picture = fixture.at(at, options);
    const { size, reducedMotion } = picture;
    painted = "nothing";

    canvas.draw(
      { ...compose(picture), picture, isSettling, isStep },
      { at: picture.at, isLive, timers },
      { size, reducedMotion, pixelRatio, scale: 1, systemTheme: "dark", close: nothing },
    );

    return painted;
  };

  return { ...fixture, canvas, draw };
}

describe("packets", () => {
  it("are elements in light live traffic, so that nothing is painted while they fly", () => {
    const { send, draw, canvas } = stage();
    send(0, "a", "b");
    expect([draw(100), draw(116)]).toEqual(["new backdrop", "nothing"]);
    expect([canvas.isFlying, canvas.frames, canvas.landsAt]).toEqual([true, 1, 600]);
  });

  it("are painted during playback, and once more to erase the last of them", () => {
    const { send, draw } = stage();
    send(0, "a", "b");
    expect([100, 116, 700, 716].map((at) => draw(at, { isLive: false }))).toEqual([
      "new backdrop and packets",
      "same backdrop and packets",
      "same backdrop and packets",
      "nothing",
    ]);
  });

  it("are elements in slow motion, although that is not live", () => {
    expect(stage().draw(0, { isLive: false, isStep: true })).toBe("new backdrop");
  });

  it("are painted while the backdrop changes in every frame", () => {
    const { draw } = stage();
    expect([draw(0), draw(16, { hovered: "a" }), draw(32, { hovered: "a" })]).toEqual([
      "new backdrop",
      "new backdrop and packets",
      "same backdrop",
    ]);
  });
});

describe("the backdrop", () => {
  it("is not painted again if it was composed anew, but looks the same", () => {
    const { draw } = stage();
    draw(0);
    expect(draw(16, { camera: { x: 0, y: 0, scale: 1 } })).toBe("nothing");
  });

  it("is painted directly while the nodes move on a dense screen", () => {
    const moving = { isLive: false, isSettling: true };
    expect(stage().draw(0, { ...moving, pixelRatio: 2 })).toBe("directly");
    expect(stage().draw(0, moving)).toBe("new backdrop and packets");
  });

  it("is painted again while it has election timers, and once more to erase them", () => {
    const { draw } = stage();
    const playback = { isLive: false, timers: new ElectionTimers() };
    draw(0, playback);
    vi.spyOn(TimerLayer.prototype, "show").mockReturnValueOnce([]);
    expect([16, 32, 48].map((at) => draw(at, playback))).toEqual([
      "new backdrop and packets",
      "new backdrop and packets",
      "nothing",
    ]);
  });
});
