/** Which absences count as going down. */
import { expect, it } from "vitest";
import { createClusterFixture } from "#tests/support/core/cluster-fixture.ts";

it.each([
  [190, 0],
  [500, 1],
])("three absences of %i ms make %i warnings", (lasts, warnings) => {
  const cluster = createClusterFixture();
  cluster.state(0, { a: "current|leader", b: "follower", c: "follower" });
  for (const at of [1_000, 2_000, 3_000]) {
    cluster.become(at, "b", "inactive");
    cluster.become(at + lasts, "b", "follower");
  }
  const found = cluster.incidentsUntil(5_000).filter(({ type }) => type === "flapping");
  expect(found).toHaveLength(warnings);
});
