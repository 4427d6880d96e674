import { expect, it } from "vitest";
import { createClusterFixture } from "../../../../tests/support/core/index.ts";
import { reportsOf } from "../../../../tests/support/exporter-stream.ts";
import { START, instant } from "../../base/index.ts";
import { EMPTY_CLUSTER, reduce } from "../cluster/index.ts";
import { readContacts } from "./contacts.ts";

it("counts a burst of messages as one round", () => {
  const cluster = createClusterFixture();
  for (const at of [1_000, 1_010, 1_020, 2_000]) cluster.requestVote(at, "a", "b");
  const { nodes } = reduce(
    EMPTY_CLUSTER,
    { type: "state", nodes: reportsOf("a:candidate b:follower") },
    START,
  );
  const { paths } = readContacts(cluster.eventLog, [...nodes.values()], 0, instant(3_000));
  expect(paths.map(({ sentAt }) => sentAt)).toEqual([[2_000, 1_020]]);
});
