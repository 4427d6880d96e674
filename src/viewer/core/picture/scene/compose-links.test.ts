import { expect, it } from "vitest";
import { createPictureFixture } from "#tests/support/core/picture-fixture.ts";
import type { Partition } from "../overlays/index.ts";
import { restingLinks, springsOf } from "./compose-links.ts";
import { createSceneComposer } from "./compose-scene.ts";
import type { Scene } from "./scene.ts";

function clusterOf(names: string) {
  const fixture = createPictureFixture(names.split(""));
  return { ...fixture, compose: createSceneComposer(fixture.eventLog) };
}

function drawn(scene: Scene): string {
  const { name } = scene.nodes;
  return restingLinks(scene)
    .map(({ from, to }) => `${name[from]}${name[to]}`)
    .join(" ");
}

it.each([
  ["follower", "ab ac bc"],
  ["unknown", "ab ac bc"],
  ["unreachable", "ab ac bc"],
  ["inactive", "ab"],
  ["follower|isolated", "ab"],
])("with a third member that is %s, the links are %s", (state, links) => {
  const { compose, at, become } = clusterOf("abc");
  compose(at(1));
  become(5, "c", state);
  expect(drawn(compose(at(10)).scene)).toBe(links);
});

it("a node that only an event names is not known to be a member", () => {
  const { compose, at, send } = clusterOf("ab");
  send(0, "x", "a");
  expect(drawn(compose(at(10, { isDemo: true })).scene)).toBe("ab");
});

it("no link crosses a split, or joins the nodes whose side is unknown", () => {
  const { compose, at } = clusterOf("abcdef");
  const sides = [{ members: ["a", "c"] }, { members: ["b", "d"] }];
  expect(drawn(compose(at(10, { partition: { sides } as unknown as Partition })).scene)).toBe(
    "ac bd",
  );
});

it.each([
  ["abcdefghi", 36],
  ["abcdefghij", 0],
])("the members %s have %i links", (names, count) => {
  const { compose, at } = clusterOf(names);
  expect(compose(at(10)).scene.links).toHaveLength(count);
});

it("the first message takes the links away", () => {
  const { compose, at, send } = clusterOf("abc");
  send(0, "b", "a");
  expect([10, 61_000].map((now) => drawn(compose(at(now)).scene))).toEqual(["", ""]);
});

it("in a demo, whose links can be cut, an arrow takes a link's place until it disappears", () => {
  const { compose, at, send } = clusterOf("abc");
  send(0, "b", "a");
  expect(drawn(compose(at(10, { isDemo: true })).scene)).toBe("ac bc");
  expect(drawn(compose(at(61_000, { isDemo: true })).scene)).toBe("ab ac bc");
});

it("links never ask for a frame", () => {
  const { compose, at } = clusterOf("abc");
  compose(at(10));
  const later = compose(at(3_600_000));
  expect(later).toMatchObject({ backdropChanged: false, isMoving: false, nextChangeAt: Infinity });
  expect(drawn(later.scene)).toBe("ab ac bc");
});

it.each([
  ["abc", "ab ac bc"],
  ["abcdefghij", "ab"],
])("the springs of %s are its links and arrows, each pair once", (names, expected) => {
  const { compose, at, send, layout } = clusterOf(names);
  send(0, "a", "b");
  send(0, "b", "a");
  send(0, "c", "c");
  const springs = springsOf(compose(at(10)).scene, layout);
  expect(springs.map((pair) => pair.toSorted().join("")).join(" ")).toBe(expected);
});
