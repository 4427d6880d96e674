/** What becomes of a time without a leader while we can't tell whether somebody leads. */
import { expect, it } from "vitest";
import { createClusterFixture } from "#tests/support/core/index.ts";
import { originOf } from "#tests/support/core/origins.ts";

/** a leads and goes down. For one second, the others are unreachable. Then c wins. */
function outagesFrom(kind: string) {
  const cluster = createClusterFixture();
  const nodes = ["a", "b", "c"].map((uuid) => ({
    uuid,
    state: uuid === "a" ? "leader" : "follower",
  }));
  cluster.receive(0, { type: "state", nodes, origin: originOf(kind) });
  cluster.become(1_000, "a", "inactive");
  for (const uuid of ["b", "c"]) cluster.become(2_000, uuid, "candidate");
  for (const uuid of ["b", "c"]) cluster.become(3_000, uuid, "unreachable");
  for (const uuid of ["b", "c"]) cluster.become(4_000, uuid, "follower");
  cluster.become(5_000, "c", "leader");
  return cluster.incidentsUntil(9_000).filter(({ type }) => type === "leaderless");
}

it("goes on through a short doubt in a live stream", () => {
  expect(outagesFrom("hashicorp/raft")).toMatchObject([{ begin: 1_000, end: 5_000, winner: "c" }]);
});

it("ends at the first doubt in logs, which may lack the lines of a leader", () => {
  expect(outagesFrom("etcd logs")).toMatchObject([
    { begin: 1_000, end: 2_000, cutOff: true },
    { begin: 4_000, end: 5_000, winner: "c" },
  ]);
});
