import { expect, test } from "vitest";
import { createScene } from "#viewer/core/picture/scene/scene.ts";
import { FlightLimit } from "./flight-limit.ts";

/** Whether packets are elements, for one count of packets a second. */
function flyingAt(counts: readonly number[]): boolean[] {
  const limit = new FlightLimit();
  const scene = createScene();
  let areFlying = false;
  return counts.map((count, second) => {
    scene.inFlight = count;
    scene.packets.count = count;
    areFlying = limit.allows(scene, second * 1_000, areFlying);
    return areFlying;
  });
}

test("short bursts and light traffic stay elements", () => {
  expect(flyingAt([8, 16, 24, 8, 16, 24, 12, 12, 12])).not.toContain(false);
});

test("a burst that lasts is painted until the traffic is light again", () => {
  expect(flyingAt([8, 16, 16, 16, 16, 12, 8])).toEqual([
    true,
    true,
    true,
    true,
    false,
    false,
    true,
  ]);
});

test("a large burst is painted at once", () => {
  expect(flyingAt([8, 25])).toEqual([true, false]);
});
