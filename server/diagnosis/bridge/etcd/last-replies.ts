// Remembers when a leader last heard each member. Its connections don't say so: etcd 3.5 keeps
// those of a process that is frozen or cut off.
import type { EtcdMemberStatus } from "./member-status.ts";
import type { EtcdMetrics } from "./etcd-metrics.ts";

export interface LastReply {
  /** The newest reply came after this time, by the clock; -Infinity if none was noticed. */
  readonly after: number;
  /** The reply had come by this time. */
  readonly by: number;
  /**
   * The follower took no entries and sent far less than others: perhaps only requests for votes.
   */
  readonly isFaint?: true;
}

/** By the id of the other member. */
export type LastReplies = ReadonlyMap<string, LastReply>;

interface Reading extends Pick<EtcdMetrics, "receivedBytes" | "contacts"> {
  readonly at: number;
  readonly status: EtcdMemberStatus;
  readonly lastReplies?: LastReplies;
}

/** A follower replies to five heartbeats or more in the time in which a candidate asks once. */
const FAINT_SHARE = 1 / 4;

/** Empty unless it leads: members reply only to their leader. */
export function lastRepliesIn(reading: Reading, before: Reading | undefined): LastReplies {
  const { at, status, receivedBytes, contacts } = reading;
  if (status.role !== "leader") return new Map();
  const isSameTerm = before?.status.role === "leader" && before.status.term === status.term;
  const grownBy = (id: string): number =>
    (receivedBytes.get(id) ?? 0) - (before?.receivedBytes.get(id) ?? 0);
  const sorted = [...contacts].map(grownBy).toSorted((a, b) => a - b);
  const usual = sorted[Math.floor(sorted.length / 2)] ?? 0;
  return new Map(
    // A connection may be missing for a moment.
    [...new Set([...contacts, ...receivedBytes.keys()])].map((id): [string, LastReply] => {
      const last = before?.lastReplies?.get(id);
      if (!isSameTerm || last === undefined) return [id, { after: -Infinity, by: at }];
      if (grownBy(id) === 0) return [id, last];
      const hasMore =
        (status.progress?.get(id)?.match ?? 0) >
        (before.status.progress?.get(id)?.match ?? Infinity);
      const isFaint = !hasMore && grownBy(id) < usual * FAINT_SHARE;
      return [id, { after: before.at, by: at, ...(isFaint && { isFaint }) }];
    }),
  );
}
