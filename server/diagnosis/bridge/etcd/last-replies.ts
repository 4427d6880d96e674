/**
 * Tracks when a leader last heard from each member. Its open connections don't show that, because
 * etcd 3.5 keeps them even to a process that is frozen or cut off.
 */
import type { EtcdMemberStatus } from "./member-status.ts";
import type { EtcdMetrics } from "./etcd-metrics.ts";

export interface LastReply {
  /** The newest reply came after this time on the process clock; -Infinity if none was seen. */
  readonly after: number;
  /** The reply had come by this time. */
  readonly by: number;
  /**
   * The follower took no entries and sent far less than others: perhaps only requests for votes.
   */
  readonly isFaint?: true;
}

/** The last reply from each other member, by its id. */
export type LastReplies = ReadonlyMap<string, LastReply>;

interface Reading extends Pick<EtcdMetrics, "receivedBytes" | "contacts"> {
  readonly at: number;
  readonly status: EtcdMemberStatus;
  readonly lastReplies?: LastReplies;
}

/**
 * A member that sends less than this share of the usual bytes may only be asking for votes. A
 * follower answers at least five heartbeats in the time in which a candidate asks once.
 */
const FAINT_SHARE = 1 / 4;

/** Dates each member's last reply by comparing two readings. Empty unless they are the leader's. */
export function lastRepliesIn(reading: Reading, before: Reading | undefined): LastReplies {
  const { at, status, receivedBytes, contacts } = reading;
  if (status.role !== "leader") return new Map();

  const isSameTerm = before?.status.role === "leader" && before.status.term === status.term;
  const grownBy = (id: string): number =>
    (receivedBytes.get(id) ?? 0) - (before?.receivedBytes.get(id) ?? 0);
  const sorted = [...contacts].map(grownBy).toSorted((a, b) => a - b);
  const usual = sorted[Math.floor(sorted.length / 2)] ?? 0;

  return new Map(
    // Include members without a connection, since one may be missing for just a moment.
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
