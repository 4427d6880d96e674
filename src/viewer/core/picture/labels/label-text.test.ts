import { expect, it } from "vitest";
import { createPictureFixture } from "#tests/support/core/picture-fixture.ts";
import { instant } from "../../base/index.ts";
import { detailOf, fullName } from "./label-text.ts";

/** The leader a gets this state at the instant 1,000. */
function leaderTurned(state: string) {
  const fixture = createPictureFixture(["a", "b", "c"]);
  fixture.become(0, "a", "leader");
  fixture.become(1_000, "a", state);
  const { cluster } = fixture.at(1_000);
  return { cluster, node: cluster.nodes.get("a")! };
}

it.each([
  ["inactive", 59_999, "inactive for 59\u00a0s"],
  ["inactive", 60_000, "inactive for 1\u00a0min"],
  ["inactive", 3_599_999, "inactive for 59\u00a0min"],
  ["inactive", 3_600_000, "inactive for 1\u00a0h"],
  ["inactive|paused", 2_000, "frozen for 2\u00a0s"],
])("%s since %i ms reads “%s”", (state, ms, text) => {
  const { node, cluster } = leaderTurned(state);
  expect(detailOf(node, cluster, instant(1_000 + ms), false)).toBe(text);
});

it("counts no time without a connection, or in slow motion", () => {
  const { node, cluster } = leaderTurned("inactive|leader");
  expect(detailOf(node, cluster, instant(9_000), true)).toBe("inactive, last known");
  expect(detailOf(node, cluster, undefined, false)).toBe("inactive, was leader");
});

it("gives a lower bound for a node whose state was unknown before", () => {
  const fixture = createPictureFixture([]);
  fixture.state(0, ["a"], "unknown");
  fixture.become(0, "a", "inactive");
  const { cluster, at } = fixture.at(3_000);
  expect(detailOf(cluster.nodes.get("a")!, cluster, at, false)).toBe(
    "inactive for ≥\u00a03\u00a0s",
  );
});

it("names a node with a blank name by its uuid", () => {
  const { node } = leaderTurned("follower");
  expect(fullName({ ...node, commonName: " " })).toBe("a");
  expect(fullName({ ...node, commonName: " alpha " })).toBe("alpha");
});
