import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createPictureFixture } from "#tests/support/core/picture-fixture.ts";
import { problem } from "#tests/support/core/problem-fixture.ts";
import type { LinkFault, Problem } from "#viewer/core/protocol/index.ts";
import type { Box } from "#viewer/core/picture/layout/index.ts";
import {
  type PictureInput,
  type Scene,
  createSceneComposer,
} from "#viewer/core/picture/scene/index.ts";
import { picturedProblems } from "./pictured-problems.ts";

/** `links`: such as “ab refused”, for a that is refused by b. */
function failing(...links: readonly string[]): Problem {
  const read = links.map((link) => ({
    from: link.charAt(0),
    to: link.charAt(1),
    ...(link.length > 2 && { fault: link.slice(3) as LinkFault }),
  }));
  return { ...problem("unreachable", "", 0), links: read };
}

/** `states`: of a, b, c and so on. */
function sceneOf(states: string, problems: readonly Problem[], more: Partial<PictureInput> = {}) {
  const all = states.split(" ");
  const uuids = all.map((_, index) => String.fromCharCode(97 + index));
  const fixture = createPictureFixture(uuids);
  for (const [index, uuid] of uuids.entries()) fixture.become(0, uuid, all[index] ?? "");
  if (more.size !== undefined) fixture.layout.resize(more.size);
  const picture = fixture.at(0, { problems: picturedProblems(problems), ...more });
  const compose = createSceneComposer(fixture.eventLog);
  return { ...compose(picture), compose, picture };
}

const THREE = "leader follower follower";
const FIVE = `${THREE} follower follower`;
const linesOf = ({ labels }: Scene) =>
  labels
    .toSorted((a, b) => a.node - b.node)
    .map((label) => [label.problem, label.detail].filter(Boolean).join(" / "));
const linksOf = ({ failing: drawn, nodes: { name } }: Scene) =>
  drawn?.links.map(({ from, to }) => `${name[from]}${name[to]}`);
const tagsOf = (scene: Scene) => scene.failing?.tags.map(({ lines }) => lines.join(" "));
const overlap = (a: Box, b: Box) =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

describe("under a member's name", () => {
  it("a problem precedes the role, and replaces “unknown”, and “down” if it explains that", () => {
    const problems = [
      problem("disk-full", "b", 0),
      problem("certificate", "c", 0),
      { ...problem("unreachable", "d", 0), effect: "risk" } as const,
      problem("slow-disk", "e", 0),
    ];

    const { scene } = sceneOf("leader inactive pre-candidate unreachable inactive", problems);
    expect(linesOf(scene)).toEqual([
      "leader",
      "disk full",
      "certificate\nrejected / pre-candidate",
      "unreachable",
      "slow disk / inactive for 0\u00a0s",
    ]);
  });

  it("stands its worst problem, and a cause rather than a bare “unreachable”", () => {
    const problems = [
      problem("certificate", "c", 0),
      problem("unreachable", "c", 1),
      problem("slow-network", "c", 2),
    ];
    expect(linesOf(sceneOf(THREE, problems).scene)[2]).toBe("certificate rejected / follower");
  });

  it("the role gives way before the name moves to another side", () => {
    const [before, after] = [[], [problem("slow-disk", "a", 0)]].map(
      (problems) => sceneOf(THREE, problems).scene.labels[0],
    );
    expect(after).toMatchObject({ problem: "slow disk", x: before?.x, y: before?.y });
  });

  it("the line below a problem does not repeat it", () => {
    const cutOff = { ...problem("unreachable", "c", 0), label: "cut off" };
    expect(linesOf(sceneOf(`${THREE}|isolated`, [cutOff]).scene)[2]).toBe("cut off");
  });

  it("a hostile label is short, harmless text", () => {
    const hostile = { ...problem("crash", "b", 0), label: `a\u202e${"b".repeat(4_000)}` };
    expect(linesOf(sceneOf(THREE, [hostile]).scene)[1]).toMatch(/^a\ufffdb{22}…/);
  });
});

describe("a failing link", () => {
  it("ends at the member that refuses, and has its fault on it", () => {
    const { scene } = sceneOf("inactive candidate follower", [failing("ba refused")]);
    const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = scene.failing?.links[0]?.ends ?? [];
    const { x, y, reach } = scene.nodes;
    const away = (node: number, atX: number, atY: number) =>
      Math.round(Math.hypot(atX - (x[node] ?? 0), atY - (y[node] ?? 0)) - (reach[node] ?? 0));
    expect([away(1, x1, y1), away(0, x2, y2)]).toEqual([5, 13]);
    expect(scene.failing?.tags).toMatchObject([
      { lines: ["refused"], x: Math.round((x1 + x2) / 2), y: Math.round((y1 + y2) / 2) },
    ]);
  });

  it.each([
    ["follower inactive", "ab refused", ["ab"]],
    ["unknown unknown", "ab timed out", ["ab"]],
    ["inactive inactive", "ab refused", undefined],
    ["unreachable follower", "ab timed out", ["ab"]],
    ["unreachable follower", "ab certificate rejected", ["ab"]],
    ["candidate inactive", "ab certificate rejected", undefined],
    ["inactive follower", "ab other cluster", undefined],
    ["follower follower", "az refused", undefined],
    ["follower follower", "aa refused", undefined],
  ])("is drawn only if a running member reports it: %s, %s", (states, link, drawn) => {
    expect(linksOf(sceneOf(states, [failing(link)]).scene)).toEqual(drawn);
  });

  it("is drawn once, with the fault that is known, and without a tag if none is", () => {
    const { scene } = sceneOf(THREE, [failing("ab", "ac"), failing("ab closed", "ab refused")]);
    expect([linksOf(scene), tagsOf(scene)]).toEqual([["ab", "ac"], ["closed"]]);
  });

  it("runs beside the other direction, and shares its tag if the fault is the same", () => {
    const { scene } = sceneOf(THREE, [failing("bc timed out", "cb timed out")]);
    const [there, back] = scene.failing?.links.map(({ ends }) => ends[1]) ?? [];
    expect(Math.abs((there ?? 0) - (back ?? 0))).toBeCloseTo(12);
    expect(tagsOf(scene)).toEqual(["timed out"]);
  });

  it("has its tag near its own cross if the other direction fails differently", () => {
    const { scene } = sceneOf(THREE, [failing("bc refused", "cb no route")]);
    // b is on the right, c on the left.
    const fromLeft = scene.failing?.tags.toSorted((a, b) => a.x - b.x).map(({ lines }) => lines);
    expect(fromLeft).toEqual([["refused"], ["no route"]]);
  });

  it("among more than four has a tag if it is the first of its fault, or selected", () => {
    const four = ["ad refused", "bd refused", "cd refused", "ae timed out"];
    expect(tagsOf(sceneOf(FIVE, [failing(...four)]).scene)).toHaveLength(4);
    const five = [failing(...four, "be timed out")];
    const { scene } = sceneOf(FIVE, five);
    expect(tagsOf(scene)).toEqual(["refused", "timed out"]);
    const { scene: selected } = sceneOf(FIVE, five, { selected: "b" });
    expect(tagsOf(selected)).toEqual(["refused", "timed out", "refused", "timed out"]);
    expect(selected.failing?.tags[0]?.box).toEqual(scene.failing?.tags[0]?.box);
  });

  it("has its tag in two lines where the link is short", () => {
    const size = { width: 390, height: 300 };
    const { scene } = sceneOf(THREE, [failing("cb certificate rejected")], { size });
    expect(scene.failing?.tags[0]?.lines).toEqual(["certificate", "rejected"]);
  });

  it("has a tag that covers no name, node, cross or other tag, on any screen", async () => {
    const member = fc.constantFrom(..."abcdefg".split(""));
    const link = fc.tuple(
      member,
      member,
      fc.constantFrom("closed", "timed out", "certificate rejected"),
    );

    const size = fc.record({
      width: fc.integer({ min: 280, max: 1_600 }),
      height: fc.integer({ min: 200, max: 900 }),
    });

    const counts = fc.integer({ min: 2, max: 7 });
    const property = fc.property(fc.array(link), counts, size, (links, count, screen) => {
      const states = Array.from({ length: count }, () => "follower").join(" ");
      const reported = failing(...links.map(([from, to, fault]) => `${from}${to} ${fault}`));
      const { scene } = sceneOf(states, [reported], { size: screen, selected: "a" });
      const { tags = [], links: drawn = [] } = scene.failing ?? {};
      const around = (x = 0, y = 0, by = 0) => ({
        box: { left: x - by, right: x + by, top: y - by, bottom: y + by },
      });
      const { x, y, radius } = scene.nodes;

      const others = [
        ...scene.labels,
        ...tags,
        ...drawn.map(({ ends }) => around(ends[2], ends[3], 3)),
        ...Array.from({ length: count }, (_, i) => around(x[i], y[i], radius * Math.SQRT1_2)),
      ];
      for (const tag of tags) {
        expect(others.filter((other) => other !== tag && overlap(tag.box, other.box))).toEqual([]);
        expect(tag.box.left >= 0 && tag.box.right <= screen.width).toBe(true);
      }
    });

    await fc.assert(property, { seed: 23, numRuns: 60 });
  });
});

it("the picture is drawn again when the problems change, and only then", () => {
  const ongoing = [{ ...failing("ab refused"), members: ["b"] }];
  const { compose, picture, nextChangeAt } = sceneOf("leader inactive follower", ongoing);
  // No label counts the seconds any more.
  expect(nextChangeAt).toBe(Infinity);
  expect(compose({ ...picture, problems: picturedProblems(ongoing) }).backdropChanged).toBe(false);
  const after = compose({ ...picture, problems: picturedProblems([]) });
  expect([after.backdropChanged, after.scene.failing]).toEqual([true, undefined]);
});
