import { describe, expect, it } from "vitest";
import { gestureOfWheel } from "./wheel-delta.ts";
import {
  type GestureRecognizer,
  type PointerSample,
  type TapeGesture,
  createGestureRecognizer,
} from "./pointer-gestures.ts";

const MOUSE: PointerSample = { id: 1, x: 100, y: 20, isFinger: false, shift: false, onAxis: false };

/** What comes of it, from pressing at the first place to letting go at the last. */
function dragged(places: readonly number[], from: PointerSample = MOUSE): readonly TapeGesture[] {
  const hand = createGestureRecognizer();
  const at = (x: number): PointerSample => ({ ...from, x });
  hand.down(at(places[0] ?? 0));
  const gestures = places.slice(1).flatMap((x) => hand.move(at(x)));
  return [...gestures, ...hand.up(at(places.at(-1) ?? 0))];
}

function types(gestures: readonly TapeGesture[]): readonly string[] {
  return gestures.map(({ type }) => type);
}

describe("one pointer", () => {
  it("that is pressed and let go seeks, though it trembles", () => {
    expect(dragged([100])).toEqual([{ type: "seek", x: 100 }]);
    expect(dragged([100, 102, 103])).toEqual([{ type: "seek", x: 103 }]);
  });

  it("that is dragged marks a stretch, in either direction", () => {
    expect(dragged([100, 150, 80])).toEqual([
      { type: "stretch", x0: 100, x1: 150, isDone: false },
      { type: "stretch", x0: 80, x1: 100, isDone: false },
      { type: "stretch", x0: 80, x1: 100, isDone: true },
    ]);
  });

  it("pans with Shift, on the axis, and as a finger", () => {
    for (const more of [{ shift: true }, { onAxis: true }, { isFinger: true }]) {
      const gestures = dragged([100, 130, 110], { ...MOUSE, ...more });
      expect(gestures).toEqual([
        { type: "pan", by: 30 },
        { type: "pan", by: -20 },
      ]);
    }
  });

  it("hovers when nothing is pressed, and is forgotten when it is taken away", () => {
    const hand = createGestureRecognizer();
    expect(hand.move(MOUSE)).toEqual([{ type: "hover", x: 100 }]);
    hand.down(MOUSE);
    expect(hand.cancel()).toEqual([{ type: "hover", x: undefined }]);
    expect(hand.up(MOUSE)).toEqual([]);
  });
});

describe("two fingers", () => {
  const finger = (id: number, x: number): PointerSample => ({ ...MOUSE, id, x, isFinger: true });
  const pinching = (): GestureRecognizer => {
    const hand = createGestureRecognizer();
    hand.down(finger(1, 100));
    hand.down(finger(2, 200));
    return hand;
  };

  it("zoom around what is between them", () => {
    const hand = pinching();
    expect(hand.move(finger(2, 300))).toEqual([
      { type: "pan", by: 50 },
      { type: "zoom", factor: 2, x: 200 },
    ]);
    expect(hand.move(finger(1, 200))).toContainEqual({ type: "zoom", factor: 0.5, x: 250 });
  });

  it("seek nowhere and mark nothing when they are lifted, whichever goes first", () => {
    const hand = pinching();
    hand.move(finger(2, 300));
    expect(hand.up(finger(1, 100))).toEqual([]);
    expect(types(hand.move(finger(2, 350)))).toEqual([]);
    expect(hand.up(finger(2, 350))).toEqual([]);
    hand.down(finger(3, 50));
    expect(types(hand.up(finger(3, 50)))).toEqual(["seek"]);
  });
});

describe("a wheel", () => {
  const wheel = { deltaX: 0, deltaY: 0, deltaMode: 0, shiftKey: false };

  it("goes nearer when it is turned away, as far for lines as for as many pixels", () => {
    const away = gestureOfWheel({ ...wheel, deltaY: -160 }, 50);
    expect(away).toMatchObject({ type: "zoom", x: 50 });
    expect(away.type === "zoom" && away.factor).toBeGreaterThan(1);
    expect(gestureOfWheel({ ...wheel, deltaY: -10, deltaMode: 1 }, 50)).toEqual(away);
  });

  it("moves the window sideways, with Shift too", () => {
    expect(gestureOfWheel({ ...wheel, deltaX: 30 }, 50)).toEqual({ type: "pan", by: -30 });
    expect(gestureOfWheel({ ...wheel, deltaY: 30, shiftKey: true }, 50)).toEqual({
      type: "pan",
      by: -30,
    });
  });
});
