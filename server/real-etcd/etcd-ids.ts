/**
 * Computes member and cluster ids as etcd does. The proxies need them before the members start, to
 * recognise even the first connection.
 */
import { createHash } from "node:crypto";

export function memberIdOf(advertisedUrl: string, token: string): string {
  return idOf(Buffer.from(advertisedUrl + token));
}

/** The cluster's id, which is a hash of its initial members' ids and never changes. */
export function clusterIdOf(memberIds: readonly string[]): string {
  const sorted = memberIds.map((id) => id.padStart(16, "0")).toSorted();
  return idOf(Buffer.from(sorted.join(""), "hex"));
}

function idOf(bytes: Buffer): string {
  return createHash("sha1").update(bytes).digest().readBigUInt64BE().toString(16);
}
