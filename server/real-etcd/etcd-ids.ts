/** Derives ids as etcd does. They must be known before the first connection, to follow every one. */
import { createHash } from "node:crypto";

export function memberIdOf(advertisedUrl: string, token: string): string {
  return idOf(Buffer.from(advertisedUrl + token));
}

/** A cluster keeps the id that its first members gave it. */
export function clusterIdOf(memberIds: readonly string[]): string {
  const sorted = memberIds.map((id) => id.padStart(16, "0")).toSorted();
  return idOf(Buffer.from(sorted.join(""), "hex"));
}

function idOf(bytes: Buffer): string {
  return createHash("sha1").update(bytes).digest().readBigUInt64BE().toString(16);
}
