/** Arrows stay readable: no label hides them, they cross no member, and they are no stubs. */
import { expect, it } from "vitest";
import { createPictureFixture } from "#tests/support/core/picture-fixture.ts";
import { type Point, type Size, distance, instant } from "#viewer/core/base/index.ts";
import type { ReplayStep } from "../history/tell/election-replay/index.ts";
import type { Partition } from "#viewer/core/picture/overlays/index.ts";
import { type Curve, pointOn } from "#viewer/core/picture/arrows/index.ts";
import { createSceneComposer } from "#viewer/core/picture/scene/compose-scene.ts";
import type { Scene } from "#viewer/core/picture/scene/scene.ts";

/** The stage in windows of 1280x720 and 390x664. */
const DESKTOP = { width: 760, height: 512 };
const PHONE = { width: 390, height: 352 };

const namesOf = (count: number) => Array.from({ length: count }, (_, n) => `node-${n + 1}`);

function splitOf(uuids: readonly string[], minority: number): Partition {
  const sides = [uuids.slice(0, minority), uuids.slice(minority)].map((members) => ({
    members,
    voters: members.length,
    share: undefined,
  }));

  return {
    sides,
    voters: uuids.length,
    since: instant(500),
    evidence: "losses",
    beganUnseen: false,
  };
}

/**
 * Composes an election of `candidate`, live or as a step of slow motion. Its requests to the other
 * side of a split are lost, and everybody else grants it a vote.
 */
function election(count: number, candidate: string, size: Size, minority = 0, isStep = false) {
  const uuids = namesOf(count);
  const fixture = createPictureFixture(uuids);
  const split = minority === 0 ? undefined : splitOf(uuids, minority);
  const isApart = (uuid: string) =>
    uuids.indexOf(uuid) < minority !== uuids.indexOf(candidate) < minority;

  const requests = uuids
    .filter((uuid) => uuid !== candidate)
    .map((target, record) => {
      const details = "request-vote";
      return {
        record,
        source: candidate,
        target,
        details,
        isReply: false,
        isLost: isApart(target),
      };
    });

  const messages = requests
    .filter(({ isLost }) => !isLost)
    .map((request) => {
      const ends = { source: request.target, target: candidate };
      return {
        ...request,
        ...ends,
        details: "vote-granted",
        isReply: true,
        vote: "granted" as const,
      };
    });
  for (const { source, target, details, isLost } of [...requests, ...messages]) {
    fixture.send(1_000, source, target, { details, outcome: isLost ? "dropped" : "delivered" });
  }

  const { cluster } = fixture.at(0);
  fixture.layout.resize(size);
  fixture.layout.sync(cluster, split?.sides);
  fixture.layout.tick(Infinity);

  const step: ReplayStep = {
    kind: "answer",
    at: instant(1_000),
    offset: 0,
    cluster,
    changes: [],
    requests,
    messages,
    tallies: [],
    label: "",
    headline: "",
    explanation: "",
  };

  const picture = fixture.at(2_000, { size, partition: split, ...(isStep && { step }) });
  return createSceneComposer(fixture.eventLog)(picture).scene;
}

function pointsOf(curve: Curve): readonly Point[] {
  return Array.from({ length: 50 }, (_, n) => pointOn(curve, n / 49));
}

/** The largest fraction of an arrow that one text hides. */
function mostHidden({ arrows, plates }: Scene): number {
  const shares = plates
    .filter(({ text }) => text !== "")
    .flatMap(({ box: { left, top, right, bottom } }) =>
      arrows.map(({ curve }) => {
        const points = pointsOf(curve);
        const hidden = points.filter(({ x, y }) => x > left && x < right && y > top && y < bottom);
        return hidden.length / points.length;
      }),
    );

  return Math.max(...shares);
}

it.each([
  ["live", 0, false],
  ["live in a split", 2, false],
  ["in slow motion", 0, true],
  ["in slow motion in a split", 2, true],
])("leaves most of each arrow to be seen beside its label, %s", (_, minority, isStep) => {
  for (const candidate of namesOf(5)) {
    const scene = election(5, candidate, DESKTOP, minority, isStep);
    expect(scene.plates.some(({ text }) => text.includes("granted"))).toBe(true);
    expect(mostHidden(scene), candidate).toBeLessThan(0.6);
  }
});

it.each([
  [5, 2, PHONE, false],
  [5, 2, PHONE, true],
  [5, 1, PHONE, false],
  [5, 2, DESKTOP, false],
  [7, 3, DESKTOP, false],
])("leads lost messages past the members: %i nodes, %i cut off, %j, step %s", (...setup) => {
  const [count, minority, size, isStep] = setup;
  for (const candidate of namesOf(count)) {
    const { arrows, nodes, divide } = election(count, candidate, size, minority, isStep);
    const lost = arrows.filter(({ state }) => state === "lost");

    const crossed = nodes.name.filter((_, node) => {
      const middle = { x: nodes.x[node] ?? NaN, y: nodes.y[node] ?? NaN };
      const points = lost.flatMap(({ curve, from }) => (from === node ? [] : pointsOf(curve)));
      return points.some((point) => distance(point, middle) < (nodes.reach[node] ?? 0));
    });

    expect(divide).toBeDefined();
    expect(lost.length).toBeGreaterThan(0);
    expect(crossed, candidate).toEqual([]);
  }
});

it.each([
  [5, 2, DESKTOP, false],
  [5, 2, DESKTOP, true],
  [5, 2, PHONE, false],
  [5, 1, PHONE, false],
  [7, 3, DESKTOP, false],
])("keeps the crosses of a split apart: %i nodes, %i cut off, %j, step %s", (...setup) => {
  const [count, minority, size, isStep] = setup;
  for (const candidate of namesOf(count)) {
    const { plates } = election(count, candidate, size, minority, isStep);
    const crosses = plates.filter(({ key }) => key.startsWith("cross"));
    const gaps = crosses.flatMap((cross, i) =>
      crosses.slice(0, i).map((other) => distance(cross, other) / cross.width),
    );
    expect(crosses.length).toBeGreaterThan(0);
    // A cross's lines take up a little over two thirds of its plate.
    expect(Math.min(...gaps), candidate).toBeGreaterThan(0.8);
  }
});

it.each([
  [9, { width: 760, height: 441 }, 50],
  [5, { width: 390, height: 282 }, 30],
])("has no stubs or hairpins in the replay of %i nodes in %j", (count, size, least) => {
  for (const candidate of namesOf(count)) {
    for (const { curve } of election(count, candidate, size, 0, true).arrows) {
      expect(Math.hypot(curve.spanX, curve.spanY)).toBeGreaterThan(least);
      expect(Math.abs(curve.bow)).toBeLessThan(0.7);
    }
  }
});
