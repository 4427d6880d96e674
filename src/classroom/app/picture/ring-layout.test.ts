import { expect, test } from "vitest";
import { type Segment, firstCrossing, clearOfTopLabel, ringLayout } from "./ring-layout.ts";

test.each([
  [5, 840, 590],
  [5, 390, 300],
  [7, 390, 300],
  [3, 366, 411],
  [2, 794, 420],
])("%i servers and their labels are within %i by %i", (count, width, height) => {
  const nodes = Array.from({ length: count }, (_, index) => ({ name: `S${index + 1}` }));
  const { servers, radius, timerRadius } = ringLayout(nodes, { width, height });
  expect(servers).toHaveLength(count);
  for (const { x, y } of servers) {
    expect(Math.min(x, width - x)).toBeGreaterThan(radius + 20);
    expect(Math.min(y, height - y)).toBeGreaterThan(timerRadius + 10);
  }
});

const three = ["S1", "S2", "S3"].map((name) => ({ name }));

test("three servers use the width of a narrow picture", () => {
  const [, right, left] = ringLayout(three, { width: 380, height: 320 }).servers;
  expect((right?.x ?? 0) - (left?.x ?? 0)).toBeGreaterThan(200);
});

test("a cut ends below the label at the top, and is whole on the other side", () => {
  const layout = ringLayout(three, { width: 380, height: 320 });
  const up = (x: number) =>
    [
      { x, y: 320 },
      { x, y: 0 },
    ] as const;
  const [end] = clearOfTopLabel(up(250), layout);
  expect(end.y).toBeCloseTo((layout.servers[0]?.y ?? 0) + 30);
  expect(clearOfTopLabel(up(130), layout)).toEqual(up(130));
});

const WAY: Segment = [
  { x: 0, y: 0 },
  { x: 100, y: 0 },
];
const upright = (x: number, from: number, to: number): Segment => [
  { x, y: from },
  { x, y: to },
];

test("a lost message gets as far as the first line in its way, however far that is", () => {
  expect(firstCrossing(WAY, [upright(90, -10, 10), upright(80, -10, 10)])).toBe(0.8);
});

test("lines beside the way or beyond its end stop nothing", () => {
  expect(firstCrossing(WAY, [upright(30, 5, 50), upright(120, -10, 10)])).toBeUndefined();
});
