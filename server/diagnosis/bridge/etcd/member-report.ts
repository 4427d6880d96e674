/**
 * The report of one etcd member, before it is compared with the others' reports. Times are on the
 * process clock unless noted.
 */
import type { EtcdMetrics } from "./etcd-metrics.ts";
import type { LastReplies } from "./last-replies.ts";
import type { ListedMember } from "./etcd-responses.ts";
import type { EtcdMemberStatus } from "./member-status.ts";
import type { RequestFailure } from "../client/failure.ts";

export interface MemberReport {
  readonly listed: ListedMember;
  /** The member's last status, which is kept while it is silent. */
  readonly status?: EtcdMemberStatus | undefined;
  /** When `status` was requested. */
  readonly askedAt?: number | undefined;
  /** Since when the member has reported this leader and term, without a failure in between. */
  readonly leaderSince?: number | undefined;
  /** When the member last answered again after a silence. */
  readonly backAt?: number | undefined;
  /** Why the member does not answer; absent while it does. */
  readonly silent?: RequestFailure | undefined;
  /** Since when the member has been silent, or has had no leader. */
  readonly troubledSince?: number | undefined;
  readonly metrics?: MetricsReading | undefined;
  readonly metricsAskedAt?: number | undefined;
  /** The last request for the metrics failed. */
  readonly lacksMetrics?: boolean;
  /** The address at which the member is polled. */
  readonly url?: string | undefined;
  /**
   * Since when its peer port has answered. That is probed only once the others have lost the
   * member.
   */
  readonly runsSince?: number | undefined;
}

export interface MetricsReading extends EtcdMetrics {
  /** When the metrics were requested, on the process clock. */
  readonly at: number;
  /** When the metrics were read, as Unix time in milliseconds. */
  readonly readAt: number;
  /** The member's status at that time. */
  readonly status: EtcdMemberStatus;
  readonly lastReplies: LastReplies;
  /** For each peer, a time after which its newest message of any kind arrived. */
  readonly heardAfter?: ReadonlyMap<string, number>;
  /** A later reading failed: the contacts may have changed. */
  readonly isOutdated?: true;
}

export function isAnswering({ silent, status }: MemberReport): boolean {
  return silent === undefined && status !== undefined;
}

/** The member's name, or its id until it has joined. */
export function memberName({ listed: { name, id } }: MemberReport): string {
  return name === "" ? id : name;
}
