import { expect, it } from "vitest";
import { createClusterFixture } from "#tests/support/core/index.ts";

it.each([1, 2])(
  "blames a leader's removal, not its predecessor that is answered in term %i",
  (term) => {
    const cluster = createClusterFixture();
    const nodes = [
      { uuid: "a", state: "current|leader", raft: { term: 1 } },
      { uuid: "b", state: "leader", raft: { term: 2 } },
      { uuid: "c", state: "follower", raft: { term: 2 } },
      { uuid: "d", state: "follower", raft: { term: 2 } },
      { uuid: "e", state: "follower", raft: { term: 1 } },
    ];

    cluster.receive(0, { type: "state", nodes, origin: { kind: "pfsd" } });
    const reply = {
      source: "e",
      target: "a",
      details: "append-entries-reply",
      payload: { term, success: false },
    };

    cluster.receive(100, { type: "event", ...reply });
    cluster.receive(100, { type: "nodechange", action: "delete", node: { uuid: "b" } });
    const node = { uuid: "a", state: "current|follower", raft: { term: 2 } };
    cluster.receive(400, { type: "nodechange", action: "update", node });
    const outages = cluster.incidentsUntil(2_000).filter(({ type }) => type === "leaderless");
    expect(outages).toMatchObject([{ begin: 100, lost: { uuid: "b", how: "left" } }]);
  },
);

it("blames a leader that was unreachable before it was down, not its predecessor", () => {
  const cluster = createClusterFixture();
  const nodes = [
    { uuid: "a", state: "leader", raft: { term: 1 } },
    { uuid: "b", state: "leader", raft: { term: 2 } },
    { uuid: "c", state: "current|follower", raft: { term: 2 } },
  ];

  cluster.receive(0, { type: "state", nodes, origin: { kind: "pfsd" } });
  cluster.become(5_000, "b", "unreachable");
  cluster.become(7_000, "b", "inactive");
  cluster.become(10_000, "a", "follower");
  const outages = cluster.incidentsUntil(12_000).filter((each) => each.type === "leaderless");
  expect(outages.map(({ lost }) => lost?.uuid)).toEqual(["b"]);
});
