/** Judges whether a read is stale, by what the members' stores held just before it was sent. */
import { setTimeout as sleep } from "node:timers/promises";
import type { ClientRequest } from "#viewer/core/protocol/index.ts";
import type { EtcdCluster } from "./etcd-cluster.ts";
import type { StoredRange } from "./member-client.ts";
import type { ValueReading } from "./stored-value.ts";

interface NewestValue {
  readonly reading: ValueReading | undefined;
  /** False if a newer value may be committed on members that didn't answer. */
  readonly isCertain: boolean;
}

/**
 * How long to wait for the members' stores, so that a hung member doesn't block the client's read.
 */
const STORE_TIMEOUT_MS = 2_000;

export async function findNewestValue(cluster: EtcdCluster): Promise<NewestValue> {
  const { members, leader } = cluster;
  const { committed } = cluster.entries;
  const late = sleep(STORE_TIMEOUT_MS, false, { ref: false });
  const answers = await Promise.all(
    members.map((member) => Promise.race([member.readStore(), late])),
  );
  const readings = members.flatMap(({ stored }) => stored.last ?? []);
  const hasLeaderAnswered =
    leader?.state.term === committed.term && answers[members.indexOf(leader)];
  const isComplete =
    hasLeaderAnswered || readings.some(({ applied }) => applied >= committed.index);

  return {
    reading: readings.toSorted((a, b) => b.revision - a.revision)[0],
    isCertain: isComplete && cluster.seesAllMessages,
  };
}

export function readOutcome(
  kind: "read" | "local-read",
  { revision, pairs }: StoredRange,
  { reading, isCertain }: NewestValue,
): Pick<ClientRequest, "outcome" | "latest"> {
  if (reading !== undefined && reading.revision > revision && reading.value !== pairs[0]?.value) {
    return { outcome: "stale", ...(reading.value !== undefined && { latest: reading.value }) };
  }
  return isCertain || kind === "read" ? { outcome: "current" } : {};
}
