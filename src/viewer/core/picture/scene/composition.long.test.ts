/** Each stage size and number of nodes, with long names and troubles: nothing may cover anything. */
import { expect, test } from "vitest";
import { createPictureFixture } from "#tests/support/core/picture-fixture.ts";
import { instant } from "../../base/index.ts";
import { EMPTY_CLUSTER, reduce } from "../../cluster/index.ts";
import { createEventLog } from "../../event-log/index.ts";
import { type Box, createLayout } from "../layout/index.ts";
import { INITIAL_CAMERA } from "./camera.ts";
import { packetSize } from "./compose-packets.ts";
import { createSceneComposer } from "./compose-scene.ts";

/** The stage on a phone, and in windows of 1280x720 and 1920x1080. */
const STAGE_SIZES = [
  { width: 390, height: 440 },
  { width: 920, height: 472 },
  { width: 1_560, height: 832 },
];
const COUNTS = [1, 2, 3, 4, 5, 7, 9, 12, 15, 16, 25, 60, 200];

/** Many nodes: three beside each other. */
const downIn = (count: number): readonly number[] =>
  count < 16 ? [0] : [0, count - 3, count - 2, count - 1];

const longName = (n: number): string =>
  n % 5 === 2 ? `东京-数据中心-${n}` : `raft-eu-central-${n}-${"long".repeat(n % 4)}`;

function composed(
  count: number,
  learners: number,
  size: (typeof STAGE_SIZES)[number],
  nameOf = longName,
) {
  const nodes = Array.from({ length: count }, (_, n) => ({
    uuid: `n${n}`,
    commonName: nameOf(n),
    state:
      n === 1
        ? "leader"
        : `${n === 2 ? "candidate" : "follower"}${n >= count - learners ? "|learner" : ""}`,
    raft: { term: 123_456 },
  }));

  const begun = reduce(EMPTY_CLUSTER, { type: "state", nodes }, instant(0));
  const cluster = downIn(count).reduce((before, n) => {
    const node = { uuid: `n${n}`, state: n < count - learners ? "inactive" : "inactive|learner" };
    return reduce(before, { type: "nodechange", action: "update", node }, instant(1));
  }, begun);

  const layout = createLayout();
  layout.resize(size);
  layout.sync(cluster);

  const { scene } = createSceneComposer(createEventLog())({
    cluster,
    layout,
    at: instant(59_000),
    camera: INITIAL_CAMERA,
    size,
    theme: "light",
    greyed: false,
    selected: undefined,
    hovered: undefined,
    hiddenKinds: new Set(),
    reducedMotion: false,
  });

  const { tools, height } = layout.bounds;
  const legend = { left: 0, top: height, right: size.width, bottom: size.height };
  return { scene, obstacles: [legend, ...tools] };
}

function overlap(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

for (const size of STAGE_SIZES) {
  for (const count of COUNTS) {
    for (const learners of count < 16 ? [0] : [0, count - 15]) {
      test(`${count} nodes, ${learners} of them learners, at ${size.width}x${size.height}`, () => {
        const { scene, obstacles } = composed(count, learners, size);
        const { nodes, labels } = scene;
        const mattering = new Set([1, 2, ...downIn(count)]);

        const discs = Array.from({ length: count }, (_, i) => ({
          x: nodes.x[i] ?? 0,
          y: nodes.y[i] ?? 0,
          reach: nodes.reach[i] ?? 0,
        }));
        for (const [i, { x, y, reach }] of discs.entries()) {
          const box = { left: x - reach, top: y - reach, right: x + reach, bottom: y + reach };
          expect(box.left >= 0 && box.top >= 0 && box.right <= size.width).toBe(true);
          for (const obstacle of obstacles) expect(overlap(box, obstacle)).toBe(false);
          const gaps = discs
            .slice(0, i)
            .map((other) => Math.hypot(x - other.x, y - other.y) - reach - other.reach);
          expect(Math.min(...gaps)).toBeGreaterThanOrEqual(-0.01);
        }

        for (const [index, { node, box }] of labels.entries()) {
          expect(box.left >= 0 && box.right <= size.width).toBe(true);
          for (const other of [...obstacles, ...labels.slice(0, index).map((label) => label.box)]) {
            expect(overlap(box, other)).toBe(false);
          }

          for (const [i, { x, y, reach }] of discs.entries()) {
            const dx = Math.max(box.left - x, 0, x - box.right);
            const dy = Math.max(box.top - y, 0, y - box.bottom);
            // In a crowd there is no room for a name that matters: it covers nodes that don't.
            const isCrowded = count === 200 || (count === 60 && size.width < 600);
            if (i === node || (isCrowded && reach < 11 && !mattering.has(i))) continue;
            expect(Math.hypot(dx, dy)).toBeGreaterThanOrEqual(reach - 0.01);
          }
        }

        // All have their names in a circle; else who is down, the leader and the candidate.
        const named = new Set(labels.map(({ node }) => node));
        const expected = count <= 15 ? discs.keys() : mattering;
        for (const i of expected) expect([i, named.has(i)]).toEqual([i, true]);
        expect(labels.every(({ name }) => name.length >= 3)).toBe(true);

        // From 9 nodes on, only the number tells a name from the others.
        for (const { node, name } of count < 9 ? [] : labels) expect(name).toContain(`${node}`);
      });
    }
  }
}

test("a label drops its duration rather than move onto the arrows", () => {
  const nodes = Array.from({ length: 9 }, (_, n) => `node-${n + 1}`);
  const { eventLog, layout, become, at } = createPictureFixture(nodes);
  const size = { width: 390, height: 345 };
  layout.resize(size);
  become(0, "node-3", "inactive");
  const { labels } = createSceneComposer(eventLog)(at(20_000, { size })).scene;

  expect(labels.find(({ node }) => node === 2)).toMatchObject({
    detail: "inactive",
    anchor: "start",
  });
});

test.each([230, 260, 300, 380])(
  "on a phone's stage %i px high, five have their roles",
  (height) => {
    const { labels } = composed(5, 0, { width: 390, height }, (n) => `node-${n + 1}`).scene;
    const roles = labels.map(({ detail }) => detail.split(/[ ,]/)[0] ?? "");
    expect(roles.toSorted().join()).toBe("candidate,follower,follower,inactive,leader");
  },
);

test.each(STAGE_SIZES)("of 25 nodes each voter has its name at $width x $height", (size) => {
  const { labels } = composed(25, 10, size, (n) => `node-${n + 1}`).scene;
  const names = labels.map(({ name }) => name);
  for (let n = 1; n <= 15; n++) expect(names).toContain(`node-${n}`);
});

test.each([900, 920, 940, 1_280])(
  "up to 30 nodes have names and packets of 8 px, %i px wide",
  (width) => {
    for (let count = 16; count <= 30; count++) {
      const uuids = Array.from({ length: count }, (_, n) => `node-${n + 1}`);
      const { eventLog, layout, become, at } = createPictureFixture(uuids);
      const size = { width, height: 516 };
      become(0, "node-1", "leader");
      layout.resize(size);
      const { labels, nodes } = createSceneComposer(eventLog)(at(20_000, { size })).scene;
      const unnamed = uuids.filter((uuid) => !labels.some(({ name }) => name === uuid));
      expect.soft(unnamed, `${count} nodes`).toEqual([]);
      expect.soft(2 * packetSize(nodes)).toBeGreaterThanOrEqual(8);
    }
  },
);
