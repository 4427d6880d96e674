/** For tests: reports of etcd members, and the states that the bridge makes of them. */
import { definedFields } from "#viewer/core/base/schemas.ts";
import { nodeOf } from "#server/diagnosis/bridge/bridge-messages.ts";
import type { LastReplies } from "#server/diagnosis/bridge/etcd/last-replies.ts";
import { memberFactsOf } from "#server/diagnosis/bridge/etcd/member-facts.ts";
import type { MemberReport, MetricsReading } from "#server/diagnosis/bridge/etcd/member-report.ts";
import type { EtcdMemberStatus } from "#server/diagnosis/bridge/etcd/member-status.ts";
import {
  CONNECTION_REFUSED,
  type RequestFailure,
} from "#server/diagnosis/bridge/client/failure.ts";

export const NOW = 10_000;

interface Answered extends Partial<EtcdMemberStatus> {
  readonly silent?: RequestFailure;
  /** Since when it is silent or without a leader. */
  readonly since?: number;
  /** The members to which it has a connection. */
  readonly contacts?: string;
  /** When each replied last to this leader; a connection alone does not say. */
  readonly replied?: LastReplies;
  readonly learner?: boolean;
}

/** A member whose status is known if it has a term. */
export function member(id: string, answered: Answered): MemberReport {
  const { silent, since, contacts, replied = new Map(), learner = false, ...own } = answered;
  const status: EtcdMemberStatus = {
    id,
    term: 0,
    leader: "",
    commitIndex: 9,
    lastApplied: 9,
    ...own,
  };

  const reading: MetricsReading = {
    at: NOW,
    readAt: 0,
    status,
    sentBytes: new Map(),
    receivedBytes: new Map(),
    snapshotsSent: new Map(),
    contacts: new Set(contacts),
    slowness: {},
    lastReplies: replied,
  };

  return {
    listed: { id, name: `n-${id}`, clientUrls: [], peerUrls: [`http://${id}:2380`], learner },
    ...definedFields({ silent, troubledSince: since }),
    ...(answered.term !== undefined && { status }),
    ...(contacts !== undefined && { metrics: reading }),
  };
}

export const leads = (id: string, term: number, more: Answered = {}): MemberReport =>
  member(id, { role: "leader", leader: id, term, ...more });
export const follows = (
  id: string,
  leader: string,
  term: number,
  more: Answered = {},
): MemberReport => member(id, { role: "follower", leader, term, ...more });
export const stands = (id: string, term: number, more: Answered = {}): MemberReport =>
  member(id, { role: "candidate", leader: "", term, since: 1_000, ...more });
export const refuses = (id: string, more: Answered = {}): MemberReport =>
  member(id, { silent: CONNECTION_REFUSED, since: 5_000, ...more });

export function statesOf(...reports: readonly MemberReport[]): Readonly<Record<string, string>> {
  const facts = reports.map((report) => memberFactsOf(report, reports, NOW));
  return Object.fromEntries(facts.map((member) => [member.id, nodeOf(member).state ?? ""]));
}
