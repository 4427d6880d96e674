import { describe, expect, it } from "vitest";
import { createPictureFixture } from "#tests/support/core/picture-fixture.ts";
import { createSceneComposer } from "./compose-scene.ts";
import { NODE_FLAG, type Scene } from "./scene.ts";

describe("a problem of a node", () => {
  function shown(state: string, hasCause: boolean) {
    const fixture = createPictureFixture([]);
    fixture.state(0, ["a", "b", "c"], state);
    const lines = new Map([["a", { text: "port closed", explainsDown: true, hasCause }]]);
    const problems = { lines, composeLinks: () => undefined };
    const { scene } = createSceneComposer(fixture.eventLog)(fixture.at(0, { problems }));
    const label = scene.labels.find(({ node }) => node === 0);
    const isExplained = ((scene.nodes.flags[0] ?? 0) & NODE_FLAG.explained) !== 0;
    return [label?.problem, label?.detail, isExplained];
  }

  it("replaces an unknown role, and marks the node as explained if it gives a cause", () => {
    expect(shown("unknown", true)).toEqual(["port closed", "", true]);
    expect(shown("unknown", false)).toEqual(["port closed", "", false]);
  });

  it("replaces “inactive”, but doesn't mark the node", () => {
    expect(shown("inactive", true)).toEqual(["port closed", "", false]);
  });

  it("is shown together with a known role", () => {
    expect(shown("follower", true)).toEqual(["port closed", "follower", false]);
  });
});

it("gives no label to a node that is in the layout, but not in the cluster", () => {
  const fixture = createPictureFixture(["a", "b"]);
  const before = fixture.at(0);
  fixture.state(10, ["a", "b", "c"]);
  const compose = createSceneComposer(fixture.eventLog);
  expect(compose(fixture.at(10)).scene.labels).toHaveLength(3);
  expect(compose(before).scene.labels.map(({ name }) => name)).toEqual(["a", "b"]);
});

it("names every voter inside a ring of learners", () => {
  const uuids = Array.from({ length: 40 }, (_, n) => `n${n}`);
  const fixture = createPictureFixture(uuids);
  for (const uuid of uuids.slice(7)) fixture.become(0, uuid, "follower|learner");
  fixture.layout.tick(Infinity);
  const { labels } = createSceneComposer(fixture.eventLog)(fixture.at(0)).scene;
  expect(labels.slice(0, 7).map(({ name }) => name)).toEqual(uuids.slice(0, 7));
});

for (const size of [
  { width: 1_280, height: 500 },
  { width: 760, height: 512 },
  { width: 1_160, height: 830 },
]) {
  it.each([3, 5, 6, 7, 9])(
    `a long problem leaves %i names their size and side, ${size.width} px wide`,
    (count) => {
      const uuids = Array.from({ length: count }, (_, n) => `host-${n + 1}`);
      const fixture = createPictureFixture([]);
      fixture.layout.resize(size);
      const nodes = uuids.map((uuid) => ({ uuid, state: "follower", raft: { term: 7 } }));
      fixture.receive(0, { type: "state", nodes });
      const compose = createSceneComposer(fixture.eventLog);
      const looksOf = ({ labels }: Scene): readonly string[] =>
        labels.map((each) => `${each.name} ${each.size} ${each.anchor} ${each.isAbove}`).toSorted();
      const calm = looksOf(compose(fixture.at(0, { size })).scene);

      const text = "not answering the leader";
      for (const uuid of uuids) {
        const lines = new Map([[uuid, { text, explainsDown: false, hasCause: false }]]);
        const problems = { lines, composeLinks: () => undefined };
        const { scene } = compose(fixture.at(0, { size, problems }));
        expect(looksOf(scene)).toEqual(calm);
        const label = scene.labels.find(({ name }) => name === uuid);
        expect(label?.problem.replace("\n", " ")).toContain(text);
      }
    },
  );
}
