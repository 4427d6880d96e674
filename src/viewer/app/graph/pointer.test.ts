import { describe, expect, it } from "vitest";
import { FakeHost } from "#tests/support/app/fake-host.ts";
import { type PointerIntents, listenToPointer } from "./pointer.ts";

/** A stage with a node at its left half; what was understood, in order. */
function stage(scale = 1) {
  const host = new FakeHost();
  const calls: string[] = [];
  const at = (point: { x: number; y: number } | undefined): string =>
    point === undefined ? "nowhere" : `${point.x},${point.y}`;

  const intents: PointerIntents = {
    grab(point) {
      calls.push(`grab ${at(point)}`);
      return point.x < 400 ? "item" : "ground";
    },
    drag: (to) => void calls.push(`drag ${at(to)}`),
    drop: () => void calls.push("drop"),
    pan: (x, y) => void calls.push(`pan ${x},${y}`),
    zoom: (factor, around) => void calls.push(`zoom ${factor.toFixed(2)} ${at(around)}`),
    click: (point) => void calls.push(`click ${at(point)}`),
    doubleClick: (point) => void calls.push(`double ${at(point)}`),
    hover: (point) => void calls.push(`hover ${at(point)}`),
  };

  const close = listenToPointer(host.asElement(), intents, () => scale);
  return { host, calls, close };
}

const FINGER = { pointerType: "touch" };
const SECOND = { pointerType: "touch", pointerId: 2 };

describe("one pointer", () => {
  it("treats a small movement as a click", () => {
    const { host, calls } = stage();
    host.act("pointerdown", 10, 20);
    host.act("pointermove", 12, 22);
    host.act("pointermove", 11, 23);
    host.act("pointerup", 11, 23);
    expect(calls).toEqual(["click 11,23"]);
    expect(host.captured).toEqual([1]);
  });

  it("on a picture that is twice as large points at half as much", () => {
    const { host, calls } = stage(2);
    host.act("pointerdown", 10, 20);
    host.act("pointerup", 10, 20);
    expect(calls).toEqual(["click 5,10"]);
  });

  it("drags a node from where it took it, and drops it", () => {
    const { host, calls } = stage();
    host.act("pointerdown", 10, 20);
    host.act("pointermove", 30, 20);
    host.act("pointermove", 11, 20);
    host.act("pointerup", 11, 20);
    // Back near its start it is still a drag, never a click.
    expect(calls).toEqual(["grab 10,20", "drag 30,20", "drag 11,20", "drop"]);
  });

  it("pans the ground by as much as it moves", () => {
    const { host, calls } = stage();
    host.act("pointerdown", 500, 20);
    host.act("pointermove", 510, 20);
    host.act("pointermove", 515, 27);
    host.act("pointerup", 515, 27);
    expect(calls).toEqual(["grab 500,20", "pan 10,0", "pan 5,7"]);
  });

  it("allows a finger more movement, then pans from where it was pressed", () => {
    const { host, calls } = stage();
    host.act("pointerdown", 500, 20, FINGER);
    host.act("pointermove", 508, 20, FINGER);
    expect(calls).toEqual([]);
    host.act("pointermove", 512, 20, FINGER);
    expect(calls).toEqual(["grab 500,20", "pan 12,0"]);
  });

  it("that is cancelled drops what it held, and clicks nothing", () => {
    const { host, calls } = stage();
    host.act("pointerdown", 10, 20, FINGER);
    host.act("pointermove", 30, 20, FINGER);
    host.act("pointercancel", 30, 20, FINGER);
    host.act("pointerdown", 10, 20, FINGER);
    host.act("pointercancel", 10, 20, FINGER);
    expect(calls).toEqual(["grab 10,20", "drag 30,20", "drop"]);
    host.act("pointerdown", 10, 20, FINGER);
    host.act("pointerup", 10, 20, FINGER);
    expect(calls.at(-1)).toBe("click 10,20");
  });

  it("with another button does nothing, and neither does one that was not put down here", () => {
    const { host, calls } = stage();
    host.act("pointerdown", 10, 20, { button: 2 });
    host.act("pointerup", 10, 20, { button: 2 });
    host.act("pointerup", 10, 20);
    host.act("pointercancel", 10, 20);
    expect(calls).toEqual([]);
  });

  it("hovers, unless it is a finger, and leaves", () => {
    const { host, calls } = stage();
    host.act("pointermove", 1, 2);
    host.act("pointermove", 3, 4, FINGER);
    host.act("pointerleave", 0, 0);
    expect(calls).toEqual(["hover 1,2", "hover nowhere"]);
  });

  it("clicks twice, and turns its wheel", () => {
    const { host, calls } = stage();
    host.act("dblclick", 5, 6);
    expect(host.act("wheel", 7, 8, { deltaMode: 0, deltaY: -100 })).toBe(true);
    host.act("wheel", 7, 8, { deltaMode: 1, deltaY: 3 });
    expect(calls).toEqual(["double 5,6", "zoom 1.17 7,8", "zoom 0.92 7,8"]);
  });
});

describe("two fingers", () => {
  it("pinch around their middle, and move it", () => {
    const { host, calls } = stage();
    host.act("pointerdown", 500, 100, FINGER);
    host.act("pointerdown", 600, 100, SECOND);
    host.act("pointermove", 700, 100, SECOND);
    expect(calls).toEqual(["pan 50,0", "zoom 2.00 600,100"]);
    host.act("pointerup", 700, 100, SECOND);
    host.act("pointermove", 510, 100, FINGER);
    host.act("pointerup", 510, 100, FINGER);

    // The finger that stays pans on from where it is; nothing is clicked.
    expect(calls.slice(2)).toEqual(["pan 10,0"]);
  });

  it("drop a node that the first one was dragging, and never drag it on", () => {
    const { host, calls } = stage();
    host.act("pointerdown", 10, 20, FINGER);
    host.act("pointermove", 30, 20, FINGER);
    host.act("pointerdown", 200, 20, SECOND);
    host.act("pointermove", 210, 20, SECOND);
    host.act("pointerup", 210, 20, SECOND);
    host.act("pointermove", 40, 20, FINGER);
    host.act("pointerup", 40, 20, FINGER);
    expect(calls.filter((what) => what === "drop")).toHaveLength(1);
    expect(calls.slice(0, 3)).toEqual(["grab 10,20", "drag 30,20", "drop"]);
    expect(calls.slice(3).some((what) => /drag|click|grab/.test(what))).toBe(false);
  });

  it("click nothing, even if they do not move", () => {
    const { host, calls } = stage();
    host.act("pointerdown", 500, 100, FINGER);
    host.act("pointerdown", 600, 100, SECOND);
    host.act("pointerup", 500, 100, FINGER);
    host.act("pointerup", 600, 100, SECOND);
    expect(calls).toEqual([]);
  });

  it("leave a third one out", () => {
    const { host, calls } = stage();
    host.act("pointerdown", 500, 100, FINGER);
    host.act("pointerdown", 600, 100, SECOND);
    host.act("pointerdown", 650, 300, { ...FINGER, pointerId: 3 });
    host.act("pointermove", 660, 300, { ...FINGER, pointerId: 3 });
    expect(calls).toEqual([]);
  });

  it("on one spot do not zoom by nothing or without end", () => {
    const { host, calls } = stage();
    host.act("pointerdown", 500, 100, FINGER);
    host.act("pointerdown", 500, 100, SECOND);
    host.act("pointermove", 600, 100, SECOND);
    host.act("pointermove", 500, 100, SECOND);
    expect(calls.filter((what) => what.startsWith("zoom"))).toEqual([]);
  });
});

it("closed, the stage hears nothing more", () => {
  const { host, calls, close } = stage();
  close();
  for (const type of ["pointerdown", "pointermove", "pointerup", "dblclick", "wheel"]) {
    host.act(type, 1, 1, { deltaY: 1 });
  }
  expect(calls).toEqual([]);
});
