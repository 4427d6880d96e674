/** The report of one etcd member, before it is compared with the others' reports. */
import type { EtcdMetrics } from "./etcd-metrics.ts";
import type { LastReplies } from "./last-replies.ts";
import type { ListedMember } from "./etcd-responses.ts";
import type { EtcdMemberStatus } from "./member-status.ts";
import type { RequestFailure } from "../client/failure.ts";

export interface MemberReport {
  readonly listed: ListedMember;
  /** Its last status, also while it is silent. */
  readonly status?: EtcdMemberStatus | undefined;
  /** When that status was requested, by the clock. */
  readonly askedAt?: number | undefined;
  /** Since when it has answered with this leader and term, without a failure in between. */
  readonly leaderSince?: number | undefined;
  /** When it answered again after a silence. */
  readonly backAt?: number | undefined;
  /** Why it does not answer; absent while it does. */
  readonly silent?: RequestFailure | undefined;
  /** Since when it has been silent, or has answered without a leader, by the clock. */
  readonly troubledSince?: number | undefined;
  readonly metrics?: MetricsReading | undefined;
  readonly metricsAskedAt?: number | undefined;
  /** The last request for them failed. */
  readonly lacksMetrics?: boolean;
  /** The address at which it is asked. */
  readonly url?: string | undefined;
  /** Since when its peer port has answered, by the clock. It is asked only when it is missed. */
  readonly runsSince?: number | undefined;
}

export interface MetricsReading extends EtcdMetrics {
  /** When they were requested, in milliseconds by the clock. */
  readonly at: number;
  /** When they were read, Unix time in milliseconds. */
  readonly readAt: number;
  /** The member's status at that time. */
  readonly status: EtcdMemberStatus;
  readonly lastReplies: LastReplies;
  /** By member: its newest message of any kind came after this time, by the clock. */
  readonly heardAfter?: ReadonlyMap<string, number>;
  /** A later reading failed: the contacts may have changed. */
  readonly isOutdated?: true;
}

export function isAnswering({ silent, status }: MemberReport): boolean {
  return silent === undefined && status !== undefined;
}

/** Its name, or its id until it has joined. */
export function memberName({ listed: { name, id } }: MemberReport): string {
  return name === "" ? id : name;
}
