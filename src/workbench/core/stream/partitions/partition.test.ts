import { expect, it } from "vitest";
import { createClusterFixture } from "#tests/support/core/index.ts";
import { reportsOf } from "#tests/support/exporter-stream.ts";
import { START, instant } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { partitionAt } from "./partition.ts";

/** c is reported as cut off at 10 s, and one message to it follows. */
function isSplitAt(at: number, sentAt: number, outcome: "delivered" | "dropped"): boolean {
  const fixture = createClusterFixture();
  const cut = {
    type: "state",
    nodes: reportsOf("a:leader b:follower c:follower|isolated"),
  } as const;

  fixture.state(0, { a: "leader", b: "follower", c: "follower" });
  fixture.receive(10_000, cut);

  fixture.receive(sentAt, {
    type: "event",
    source: "a",
    target: "c",
    details: "heartbeat",
    outcome,
  });

  return (
    partitionAt(fixture.eventLog, reduce(EMPTY_CLUSTER, cut, START), instant(at)) !== undefined
  );
}

it("waits an election timeout if only one side loses messages", () => {
  expect(isSplitAt(15_000, 10_500, "dropped")).toBe(false);
  expect(isSplitAt(18_000, 10_500, "dropped")).toBe(true);
});

it("believes a cut in spite of a message across it that is only reported late", () => {
  expect(isSplitAt(18_000, 10_500, "delivered")).toBe(true);
  expect(isSplitAt(18_000, 12_000, "delivered")).toBe(false);
});

/** a leads b and c leads d, until `at`. At 10 s the exporters cease to report that cut. */
function sidesAfterHealing(at: number): readonly (readonly string[])[] | undefined {
  const fixture = createClusterFixture();
  const nodes = reportsOf("a:leader b:follower c:leader d:follower");
  const reach = [
    { from: "a", hears: ["a", "b"], misses: ["c", "d"] },
    { from: "c", hears: ["c", "d"], misses: ["a", "b"] },
  ];

  fixture.receive(0, { type: "state", nodes });
  for (let sentAt = 500; sentAt <= at; sentAt += 500) {
    fixture.receive(sentAt, { type: "event", source: "a", target: "b", details: "heartbeat" });
    fixture.receive(sentAt, { type: "event", source: "c", target: "d", details: "heartbeat" });
  }

  const cut = reduce(EMPTY_CLUSTER, { type: "state", nodes, origin: { reach } }, START);
  const healed = reduce(cut, { type: "state", nodes }, instant(10_000));
  return partitionAt(fixture.eventLog, healed, instant(at))?.sides.map(({ members }) => members);
}

it("takes silence for a split only once the members have had time to meet after a healed cut", () => {
  expect(sidesAfterHealing(11_000)).toBeUndefined();
  expect(sidesAfterHealing(13_000)).toEqual([
    ["a", "b"],
    ["c", "d"],
  ]);
});
