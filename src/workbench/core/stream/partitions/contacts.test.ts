import { expect, it } from "vitest";
import { createClusterFixture } from "#tests/support/core/index.ts";
import { reportsOf } from "#tests/support/exporter-stream.ts";
import { START, instant } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { type Contacts, readContacts } from "./contacts.ts";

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

/** The contacts of the first 3 s, among members that are now in these states. */
function contactsAmong(
  members: string,
  { eventLog }: ReturnType<typeof createClusterFixture>,
): Contacts {
  const { nodes } = reduce(EMPTY_CLUSTER, { type: "state", nodes: reportsOf(members) }, START);
  return readContacts(eventLog, [...nodes.values()], 0, instant(3_000));
}

it("reads back only to where the connection opened", () => {
  const cluster = createClusterFixture();
  cluster.requestVote(500, "a", "b");
  cluster.connection(1_000, "open");
  cluster.requestVote(1_500, "a", "b");
  cluster.connection(2_000, "lost");
  expect(contactsAmong("a:candidate b:follower", cluster)).toMatchObject({
    paths: [{ sentAt: [1_500] }],
    from: 1_500,
  });
});

it("has read nothing if the connection has only just opened", () => {
  const cluster = createClusterFixture();
  cluster.requestVote(500, "a", "b");
  cluster.connection(1_000, "open");
  expect(contactsAmong("a:candidate b:follower", cluster)).toMatchObject({
    paths: [],
    from: 3_000,
  });
});

it("reads back only to the reported end of the last cut", () => {
  const cluster = createClusterFixture();
  cluster.state(0, { a: "candidate|isolated", b: "follower" });
  cluster.requestVote(500, "a", "b");
  cluster.become(1_000, "a", "candidate");
  cluster.requestVote(1_500, "a", "b");
  expect(contactsAmong("a:candidate b:follower", cluster).paths).toMatchObject([
    { sentAt: [1_500] },
  ]);
});

it("dates a member's cut from the last time that it was cut off", () => {
  const cluster = createClusterFixture();
  cluster.state(0, { a: "follower", b: "follower" });
  cluster.become(500, "a", "follower|isolated");
  cluster.become(1_000, "a", "follower");
  cluster.become(1_500, "a", "follower|isolated");
  expect([...contactsAmong("a:follower|isolated b:follower", cluster).cutOffAt]).toEqual([
    ["a", 1_500],
  ]);
});

it("skips refused messages, and those that don't go from one member to another", () => {
  const cluster = createClusterFixture();
  cluster.requestVote(500, "a", "b", "refused");
  cluster.requestVote(600, "a", "a");
  cluster.requestVote(700, "a", "x");
  cluster.requestVote(800, "x", "a");
  expect(contactsAmong("a:candidate b:follower", cluster).paths).toEqual([]);
});

it("counts a kind that Raft doesn't repeat as a round only if a leader sent it", () => {
  const cluster = createClusterFixture();
  cluster.receive(500, { type: "event", source: "a", target: "b", details: "mkdir" });
  expect(contactsAmong("a:leader b:follower", cluster).paths).toMatchObject([{ sentAt: [500] }]);
  expect(contactsAmong("a:follower b:follower", cluster).paths).toMatchObject([{ sentAt: [] }]);
});
