import { expect, it } from "vitest";
import { createClusterFixture } from "../../../../../tests/support/core/index.ts";
import { reportsOf } from "../../../../../tests/support/exporter-stream.ts";
import { START, instant } from "../../../../viewer/core/base/index.ts";
import { EMPTY_CLUSTER, reduce } from "../../../../viewer/core/cluster/index.ts";
import { splitAt } from "./split.ts";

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

  return splitAt(fixture.eventLog, reduce(EMPTY_CLUSTER, cut, START), instant(at)) !== undefined;
}

it("waits an election timeout if only one side loses messages", () => {
  expect(isSplitAt(15_000, 10_500, "dropped")).toBe(false);
  expect(isSplitAt(18_000, 10_500, "dropped")).toBe(true);
});

it("believes a cut in spite of a message across it that is only reported late", () => {
  expect(isSplitAt(18_000, 10_500, "delivered")).toBe(true);
  expect(isSplitAt(18_000, 12_000, "delivered")).toBe(false);
});
