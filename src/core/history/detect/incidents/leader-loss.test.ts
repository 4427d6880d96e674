import { expect, it } from "vitest";
import { createClusterFixture } from "../../../../../tests/support/core/index.ts";

it.each([
  ["follower", undefined],
  ["inactive", "a"],
])("without terms, if a second leader was %s before, an outage is put down to %s", (b, blamed) => {
  const cluster = createClusterFixture();
  cluster.state(0, { a: "leader", b, c: "follower" });
  cluster.become(5_000, "b", "leader");
  cluster.become(15_000, "b", "inactive");
  cluster.become(20_000, "a", "follower");
  const outages = cluster.incidentsUntil(25_000).filter((each) => each.type === "leaderless");
  expect(outages.map(({ lost }) => lost?.uuid)).toEqual([blamed]);
});
