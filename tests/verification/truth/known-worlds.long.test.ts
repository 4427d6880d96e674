/** Worlds in which the page once said something false. */
import { expect, it } from "vitest";
import type { Statement } from "./judge.ts";
import { observersNamed } from "./observers.ts";
import { watchWorld } from "./watch-world.ts";

it.each<[string, number, string, Statement, number]>([
  ["a leader loses its majority, and the exporter ends", 2_776, "relay that lost", "one leads", 0],
  ["the replies of a follower are lost", 8, "etcd bridge", "tolerates N failures", 13_000],
  ["a learner names a leader of the past", 60, "etcd bridge, closed", "claims to lead", 3_000],
  ["the exporter stands still, and then steps down", 2_502, "pfsd", "no leader for T", 3_000],
  ["the others remove a member unseen", 3_390, "etcd bridge, closed", "no majority", 3_000],
  ["a follower names a leader of the past", 4_557, "etcd bridge", "tolerates N failures", 13_000],
  ["only that follower names a leader", 7_716, "etcd bridge, closed", "claims to lead", 3_000],
  ["a server that we can't ask only asks for votes", 35, "NATS", "tolerates N failures", 13_000],
  ["a follower reaches only another follower", 134, "relay that", "tolerates N failures", 3_000],
  ["a server that is cut off lists old members", 282, "NATS bridge", "no majority", 3_000],
])("%s", (_what, seed, observer, statement, longestMs) => {
  const scores = watchWorld(seed, observersNamed(observer));
  expect(scores.flatMap(({ falseClaims }) => [...falseClaims.values()])).toEqual([]);
  expect(scores).not.toEqual([]);
  for (const { tallies } of scores) {
    expect(tallies.get(statement)?.longestMs ?? 0).toBeLessThanOrEqual(longestMs);
  }
});
