import { expect, it } from "vitest";
import { createClusterFixture } from "#tests/support/core/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { incidentRow } from "../../tell/cards/index.ts";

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

it.each([
  [30_000, "a"],
  [90_000, undefined],
])("an outage that shows %i ms after a leader's crash is put down to %s", (laterMs, blamed) => {
  const cluster = createClusterFixture();
  cluster.state(0, { a: "leader", b: "unknown", c: "unknown" });
  cluster.become(1_000, "a", "inactive");
  cluster.state(1_000 + laterMs, { a: "inactive", b: "candidate", c: "follower" });
  const outages = cluster.incidentsUntil(100_000).filter((each) => each.type === "leaderless");
  expect(outages.map(({ lost }) => lost?.uuid)).toEqual([blamed]);
});

it.each([
  [500, undefined],
  [5_000, true],
])("an outage that the first roles show after %i ms began in mid-stream: %s", (at, expected) => {
  const cluster = createClusterFixture();
  cluster.state(0, { a: "unknown", b: "unknown", c: "unknown" });
  cluster.state(at, { a: "follower", b: "candidate", c: "follower" });
  const outages = cluster.incidentsUntil(10_000).filter((each) => each.type === "leaderless");
  expect(outages.map(({ isMidStream }) => isMidStream)).toEqual([expected]);
});

it.each([
  [3_000, false],
  [30_000, true],
])(
  "if an outage shows %i ms after the crash, the next leader may have led all along: %s",
  (laterMs, isOpen) => {
    const cluster = createClusterFixture();
    cluster.state(0, { a: "leader", b: "unknown", c: "unknown" });
    cluster.become(1_000, "a", "inactive");
    cluster.state(1_000 + laterMs, { a: "inactive", b: "follower", c: "follower" });
    cluster.become(40_000, "b", "leader");
    const context = { now: instant(50_000), nameOf: String };
    const outages = cluster.incidentsUntil(context.now).filter(({ type }) => type === "leaderless");
    const sentences = outages.map((each) => incidentRow(each, context).sentence);
    expect(sentences.map((text) => text.endsWith("Then b led."))).toEqual([isOpen]);
  },
);

it.each([
  [3_000, undefined],
  [30_000, true],
])(
  "if a daemon misses its leader after %i ms of silence, the outage began unseen: %s",
  (at, expected) => {
    const cluster = createClusterFixture();
    cluster.state(0, { a: "leader", b: "current|follower", c: "follower" });
    cluster.become(at, "a", "inactive");
    const outages = cluster.incidentsUntil(40_000).filter((each) => each.type === "leaderless");
    expect(outages.map(({ beganUnseen }) => beganUnseen)).toEqual([expected]);
  },
);

it.each([
  ["a", "follower"],
  ["b", "leader"],
])("a handover explains nothing in a's next reign, in which %s becomes %s", (uuid, role) => {
  const cluster = createClusterFixture();
  cluster.state(0, { a: "leader", b: "follower", c: "follower" });
  cluster.receive(1_000, { type: "event", source: "a", target: "b", details: "timeout-now" });
  cluster.become(1_100, "a", "follower");
  cluster.become(3_000, "a", "candidate");
  cluster.become(4_000, "a", "leader");
  cluster.become(8_000, uuid, role);

  const successors = cluster.incidentsUntil(20_000).flatMap((each) => {
    if (each.type === "two-leaders") return [each.transferredTo];
    return each.type === "leaderless" ? [each.lost?.transferredTo] : [];
  });

  expect(successors).toEqual(["b", undefined]);
});
