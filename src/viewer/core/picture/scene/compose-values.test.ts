import { expect, it } from "vitest";
import { createPictureFixture, textsOf } from "#tests/support/core/picture-fixture.ts";
import type { RaftFacts } from "../../protocol/index.ts";
import { createSceneComposer } from "./compose-scene.ts";

function valuesOf(...facts: readonly RaftFacts[]): readonly string[] {
  const fixture = createPictureFixture([]);
  const nodes = facts.map((raft, i) => ({ uuid: `n${i}`, state: "follower", raft }));
  fixture.receive(0, { type: "state", nodes });
  return textsOf(createSceneComposer(fixture.eventLog)(fixture.at(0)).scene);
}

it.each([
  [`${"long".repeat(10)} = 7`, /^=7$/],
  [`x = ${"1234567890".repeat(4)}`, /^=12\d*…$/],
  [`x = ${"🙂".repeat(30)}`, /^=🙂+…$/u],
])("shortens %s to fit its node", (stored, shown) => {
  expect(valuesOf({ stored })).toEqual([expect.stringMatching(shown)]);
});

it("calls a restarted member empty only if others show a value", () => {
  expect(valuesOf({ stored: "x = 1" }, { lastApplied: 0 })).toEqual(["x = 1", "empty"]);
  expect(valuesOf({ lastApplied: 3 }, { lastApplied: 0 })).toEqual([]);
});
