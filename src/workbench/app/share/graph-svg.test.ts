import { describe, expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { createLayout } from "#viewer/core/picture/layout/index.ts";
import { INITIAL_CAMERA, createSceneComposer } from "#viewer/core/picture/scene/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { picturedProblems } from "#workbench/core/picture/problems/pictured-problems.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { createPictureFixture } from "#tests/support/core/picture-fixture.ts";
import { problem } from "#tests/support/core/problem-fixture.ts";
import { sceneSvg } from "./graph-svg.ts";

const HOSTILE = `<script>alert("1")</script>&\u0000\u202e`;

/** The picture of three nodes: the first leads, the second has a hostile name, one failed. */
function picture(first = "leader", problems: readonly Problem[] = []) {
  const eventLog = createEventLog();
  const layout = createLayout();

  const nodes = [
    { uuid: "a", state: first },
    { uuid: "b", commonName: HOSTILE, state: "candidate" },
    { uuid: "c", state: "inactive" },
  ];

  const cluster = reduce(EMPTY_CLUSTER, { type: "state", nodes }, instant(0));
  layout.sync(cluster);
  const send = (source: string, target: string, details: string): void => {
    eventLog.appendEvent(instant(20), { type: "event", source, target, details });
  };
  send("a", "b", "append-entries");
  send("c", "a", `${HOSTILE}-reply`);

  const { scene } = createSceneComposer(eventLog)({
    cluster,
    layout,
    at: instant(120),
    camera: INITIAL_CAMERA,
    size: { width: 800, height: 600 },
    theme: "dark",
    greyed: false,
    selected: "a",
    hovered: undefined,
    hiddenKinds: new Set(),
    reducedMotion: false,
    problems: picturedProblems(problems),
  });

  return { scene, svg: sceneSvg(scene, `A ${HOSTILE}`, "described") };
}

const count = (text: string, part: string): number => text.split(part).length - 1;

test("a demo's picture has the links that no arrow replaces", () => {
  const fixture = createPictureFixture(["a", "b", "c"]);
  fixture.send(0, "a", "b");
  const { scene } = createSceneComposer(fixture.eventLog)(fixture.at(10, { isDemo: true }));
  expect(sceneSvg(scene, "", "").match(/class="link"/g)).toHaveLength(2);
});

describe("the picture as SVG", () => {
  test("has every node, edge and packet of the scene", () => {
    const { scene, svg } = picture();
    expect(scene.nodes.count).toBe(3);
    expect(count(svg, 'class="node"')).toBe(3);
    expect(scene.packets.count).toBeGreaterThan(0);
    expect(count(svg, 'class="packet"')).toBe(scene.packets.count);
    expect(count(svg, 'class="edge"')).toBe(2);
  });

  test("an arrow's shaft and head wind the same way, so that their overlap is filled", () => {
    const edges = picture().svg.match(/<path[^>]*class="edge"[^>]*>/g) ?? [];
    const shapes = edges.flatMap((edge) => edge.match(/M[^Z"]*Z/g) ?? []);

    const windings = shapes.map((shape) => {
      const numbers = (shape.match(/-?[\d.]+/g) ?? []).map(Number);
      const at = (i: number): number => numbers.at(i) ?? 0;
      let area = 0;
      for (let i = 0; i < numbers.length; i += 2) area += at(i - 2) * at(i + 1) - at(i) * at(i - 1);
      return Math.sign(area);
    });

    expect(shapes.length).toBeGreaterThan(edges.length);
    expect(new Set(windings).size).toBe(1);
  });

  test("tells roles in words, too", () => {
    const { svg } = picture();
    for (const word of [", leader", ", candidate", ", inactive"]) expect(svg).toContain(word);
  });

  test("whatever is in a name is text, and every tag that opens is closed", () => {
    const { svg } = picture();
    for (const sign of ["<script", "\u0000", "\u202e"]) expect(svg).not.toContain(sign);
    const open: string[] = [];
    for (const [, close, name = "", self] of svg.matchAll(/<(\/?)([a-zA-Z]+)[^>]*?(\/?)>/g)) {
      if (close === "/") {
        expect(open.pop()).toBe(name);
      } else if (self !== "/") {
        open.push(name);
      }
    }

    expect(open).toEqual([]);
    expect(svg).not.toContain("NaN");
  });
});

test("a leader that is cut off has a dashed ring, and its label says so", () => {
  const ring = /stroke="#f4803f"[^>]*stroke-dasharray/;
  expect(picture().svg).not.toMatch(ring);
  const { svg } = picture("leader|isolated");
  expect(svg).toMatch(ring);
  expect(svg).toContain(">leader, cut off</text>");
});

test("a label doesn't repeat its problem after the role", () => {
  const { svg } = picture("leader|isolated", [
    { ...problem("unreachable", "a", 0), label: "cut off" },
  ]);
  expect(svg.match(/>[^<]*cut off<\/text>/g)).toEqual([">cut off</text>"]);
  expect(svg).toContain(">leader</text>");
});

test("a problem stands under its member's name, and its link is dashed and labelled", () => {
  const links = [{ from: "a", to: "c", fault: "refused" }] as const;
  const { svg } = picture("leader", [{ ...problem("crash", "c", 0), label: "<crashed>", links }]);
  expect(svg).toMatch(/class="failing-link"[^>]*stroke-dasharray="6 4"/);
  for (const text of ["refused", "&lt;crashed&gt;"]) expect(svg).toContain(`>${text}</text>`);
});
