import { expect, it } from "vitest";
import { createClusterFixture } from "#tests/support/core/index.ts";

it.each([
  ["follower", 0, true],
  ["follower", 7, false],
  ["inactive", 0, false],
])(
  "whether a node that is %s with %i entries joins when it gets a vote",
  (state, lastLogIndex, joins) => {
    const cluster = createClusterFixture();
    const node = { uuid: "b", state, raft: { lastLogIndex } };
    const nodes = [
      { uuid: "a", state: "current|leader" },
      { ...node, state: `${state}|learner|no member` },
    ];
    cluster.receive(0, {
      type: "state",
      nodes,
      origin: { madeBy: "simulation", kind: "simulation" },
    });
    cluster.receive(100, { type: "nodechange", action: "update", node });
    expect(cluster.incidentsUntil(200).some(({ type }) => type === "member-event")).toBe(joins);
  },
);
