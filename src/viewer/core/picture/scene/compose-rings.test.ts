/** The rings of votes, and the labels that must stay as they are while the roles change. */
import { assert, expect, test } from "vitest";
import { createPictureFixture } from "#tests/support/core/picture-fixture.ts";
import type { Size } from "../../base/index.ts";
import type { VoteTally } from "../overlays/index.ts";
import { svgFile } from "../pen/svg-pen.ts";
import { copyCount, copyParts, ringParts, voteRing } from "../theme/index.ts";
import { INITIAL_CAMERA, fitCamera } from "./camera.ts";
import { createSceneComposer } from "./compose-scene.ts";
import { NODE_FLAG, type Scene } from "./scene.ts";

const WIDE = { width: 1_280, height: 500 };

function stage(count: number, size: Size) {
  const uuids = Array.from({ length: count }, (_, n) => `node-${n + 1}`);
  const fixture = createPictureFixture(uuids);
  const composer = createSceneComposer(fixture.eventLog);
  fixture.layout.resize(size);

  const become = (uuid: string, state: string, term: number): void =>
    fixture.receive(1, {
      type: "nodechange",
      action: "update",
      node: { uuid, state, raft: { term } },
    });
  for (const uuid of uuids) become(uuid, "follower", 1);
  const compose = (tallies: readonly VoteTally[] = []) =>
    composer(fixture.at(30_000, { size, hasTimers: true, votes: { tallies, nextAt: Infinity } }));

  return { uuids, layout: fixture.layout, become, compose };
}

const SEEN: VoteTally = {
  candidate: "node-2",
  ballots: [
    { voter: "node-2", vote: "granted" },
    { voter: "node-3", vote: "refused" },
    { voter: "node-4", vote: "granted" },
  ],
  granted: 2,
  text: "2 votes seen",
};
const COUNTED: VoteTally = {
  ...SEEN,
  ballots: [...SEEN.ballots, { voter: "node-1" }, { voter: "node-5" }],
  text: "2 of 5 votes",
  fraction: "2/5",
};

test.each([
  [COUNTED, "granted granted open open refused notch", "2/5"],
  [SEEN, "granted granted refused", "2"],
])(
  "an exported ring has a total and a notch only if the voters are known: %#",
  (tally, parts, count) => {
    const { become, compose } = stage(5, WIDE);
    become("node-2", "candidate", 2);
    const { plates } = compose([tally]).scene;
    const image = { size: WIDE, background: "", title: "", description: "" };
    const svg = svgFile(image, (pen) => plates[0]?.paint(pen));
    expect(svg.match(/granted|refused|open|notch/g)?.join(" ")).toBe(parts);
    expect(svg).toContain(`>${count}</text>`);
    expect(svg).toContain(`<title>node-2: ${tally.text}</title>`);
  },
);

test("a ring of copies has square cells, and says what it counts", () => {
  const ring = voteRing(40);
  const copies = { granted: 2, refused: 0, voters: 5 };
  const cells = copyParts(ring, copies).filter(({ name }) => name !== "ground" && name !== "notch");
  expect(cells.map(({ name }) => name).join(" ")).toBe("granted granted open open open");
  for (const { d } of cells) expect(d).toMatch(/^M[^a-z]+h[^a-z]+v[^a-z]+h[^a-z]+z$/i);
  expect(copyCount(ring, copies).map(({ text }) => text)).toEqual(["2", "copies"]);
});

test("among nine segments the notch sticks out of the ring, and arrows end before it", () => {
  const { uuids, become, compose } = stage(9, WIDE);
  become("node-2", "candidate", 2);
  const { scene } = compose([{ ...COUNTED, ballots: uuids.map((voter) => ({ voter })) }]);
  const ring = scene.rings.get(1);
  assert(ring);
  const notch = ringParts(ring, ring.votes).find(({ name }) => name === "notch");
  const [x = 0, y = 0] = notch?.d.match(/-?[\d.]+/g)?.map(Number) ?? [];
  expect(Math.hypot(x, y)).toBeGreaterThan(ring.reach + 5);
  expect(Math.hypot(x, y)).toBeLessThan(scene.nodes.reach[1] ?? 0);
});

test("the current node's eye keeps off a count", () => {
  const { become, compose } = stage(5, WIDE);
  const hasEye = ({ nodes }: Scene): boolean => ((nodes.flags[1] ?? 0) & NODE_FLAG.current) !== 0;
  become("node-2", "current|leader", 2);
  expect(hasEye(compose([COUNTED]).scene)).toBe(false);
  expect(hasEye(compose().scene)).toBe(true);
});

const placesOf = ({ labels }: Scene): string[] =>
  labels.map(({ name, x, y, anchor, size }) => `${name} ${anchor} ${x} ${y} ${size}`).toSorted();

for (const size of [
  WIDE,
  { width: 720, height: 490 },
  { width: 615, height: 400 },
  { width: 1_160, height: 830 },
  { width: 390, height: 380 },
]) {
  // Beside nine nodes, a phone has no room for the word “candidate”.
  test.each(size.width < 400 ? [3, 5, 7] : [3, 5, 7, 9])(
    `no name of %i moves during an election, ${size.width} px wide`,
    (count) => {
      for (let leader = 0; leader < count; leader++) {
        const { uuids, layout, become, compose } = stage(count, size);
        const old = uuids[leader] ?? "";
        const candidate = uuids[(leader + 1) % count] ?? "";
        become(old, "leader", 1);
        const calm = placesOf(compose().scene);
        become(old, "inactive", 1);

        for (const role of ["candidate", "leader"]) {
          become(candidate, role, 2);
          const { scene } = compose([{ ...COUNTED, candidate }]);
          expect(placesOf(scene)).toEqual(calm);
          expect(scene.labels.filter(({ term }) => term !== undefined)).toHaveLength(count - 1);
        }

        expect(fitCamera(layout.x, layout.y, size, layout.radius)).toEqual(INITIAL_CAMERA);
      }
    },
  );
}
