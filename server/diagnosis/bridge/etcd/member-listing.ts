/** Decides when the members of an etcd cluster are listed again, and which member is asked. */
import { byAuthority } from "../cluster-facts.ts";
import type { ListedMember } from "./etcd-responses.ts";
import { type MemberReport, isAnswering } from "./member-report.ts";
import type { EtcdMemberStatus } from "./member-status.ts";

export interface MemberListing {
  readonly members: readonly ListedMember[];
  /** When the list was requested, in milliseconds. */
  readonly at: number;
  /** The commit index of the member that gave the list. */
  readonly commitIndex: number;
}

/**
 * The interval while a member has yet to join or to be promoted, so that the change shows at once.
 */
const UNSETTLED_EVERY_MS = 50;
const SETTLED_EVERY_MS = 1_000;
/** The members are listed this often even if nothing was committed. */
const IDLE_EVERY_MS = 5_000;

/**
 * Whether to list the members again. The membership changes only with a commit, and the leader's
 * progress shows a change at once.
 */
export function isListingDue(
  { members, at, commitIndex }: MemberListing,
  by: EtcdMemberStatus,
  now: number,
): boolean {
  const { progress } = by;
  if (progress !== undefined && progress.size > 0) {
    if (progress.size !== members.length) return true;
    if (members.some(({ id }) => !progress.has(id))) return true;
  }
  const isUnsettled = members.some(({ name, learner }) => name === "" || learner);
  const every = isUnsettled ? UNSETTLED_EVERY_MS : SETTLED_EVERY_MS;
  if (by.commitIndex !== commitIndex && now - at >= every) return true;
  return now - at >= IDLE_EVERY_MS;
}

/** The member to ask for the member list. Learners can't list the members. */
export function bestInformed(reports: readonly MemberReport[]): MemberReport | undefined {
  const answering = reports.filter((report) => isAnswering(report) && !report.listed.learner);
  return answering.toSorted((a, b) => byAuthority(a.status, b.status))[0];
}
