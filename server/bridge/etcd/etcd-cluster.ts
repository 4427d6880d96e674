/** Finds all members of an etcd cluster from one of them, and follows changes of the membership. */
import { byName } from "../cluster-facts.ts";
import type { PolledCluster } from "../polled-cluster.ts";
import { type ListedMember, readMembers } from "./etcd-responses.ts";
import {
  type EtcdMember,
  type EtcdMemberOptions,
  type OnMemberAnswer,
  createEtcdMember,
} from "./member.ts";
import { memberFactsOf } from "./member-facts.ts";
import { type MemberReport, isAnswering } from "./member-report.ts";
import { areMetricsDue } from "./metrics-reader.ts";
import type { EtcdClient } from "./etcd-client.ts";
import type { MemberStatus } from "./member-status.ts";

export interface EtcdClusterOptions extends Omit<EtcdMemberOptions, "listed" | "known"> {
  readonly listed: readonly ListedMember[];
  /** URLs that the user wrote, by the id of the member that answered there. */
  readonly known: ReadonlyMap<string, readonly string[]>;
}

export function createEtcdCluster(options: EtcdClusterOptions): PolledCluster {
  const { session, clock, wallClock } = options;
  const members = new Map<string, EtcdMember>();
  let isClosed = false;
  let listing: MemberListing = { members: [], at: clock.now(), commitIndex: -1 };

  const takeOver = (listed: readonly ListedMember[]): void => {
    const ids = new Set(listed.map(({ id }) => id));
    for (const [id, member] of members) {
      if (ids.has(id)) continue;
      member.close();
      members.delete(id);
    }
    for (const now of listed) {
      const member = members.get(now.id);
      if (member !== undefined) member.setListed(now);
      else {
        const known = options.known.get(now.id) ?? [];
        members.set(now.id, createEtcdMember({ ...options, listed: now, known }));
      }
    }
  };
  /** Refreshes the member list if it is due and this member is the best one to ask. */
  const refreshMembers = async (
    { listed: { id }, status }: MemberReport,
    client: EtcdClient,
  ): Promise<void> => {
    if (status === undefined || bestInformed(reports())?.listed.id !== id) return;
    if (!isListingDue(listing, status, clock.now())) return;
    listing = { ...listing, at: clock.now(), commitIndex: status.commitIndex };
    const answer = await session.call(client, "MemberList");
    const read = answer.ok ? readMembers(answer.value) : answer;
    // A failure here is not the member's: it has just answered.
    if (!read.ok || isClosed || read.value.members.length === 0) return;
    listing = { ...listing, members: read.value.members };
    takeOver(read.value.members);
  };
  const reports = (): readonly MemberReport[] =>
    [...members.values()].map((member) => member.report());
  const onAnswer: OnMemberAnswer = async (member, client) => {
    await refreshMembers(member.report(), client);
    if (areMetricsDue(member.report(), reports(), clock.now())) await member.readMetrics(client);
  };

  takeOver(options.listed);
  listing = { ...listing, members: options.listed };
  return {
    poll: () => [...members.values()].flatMap((member) => member.poll(onAnswer) ?? []),
    facts() {
      const all = reports();
      const facts = all.map((report) => memberFactsOf(report, all, clock.now()));
      return { at: wallClock(), members: facts.toSorted(byName) };
    },
    close() {
      isClosed = true;
      for (const member of members.values()) member.close();
    },
  };
}

// Decides when the members of an etcd cluster are listed again, and which member is asked.

interface MemberListing {
  readonly members: readonly ListedMember[];
  /** When the list was requested, in milliseconds. */
  readonly at: number;
  /** The commit index of the member that gave the list. */
  readonly commitIndex: number;
}

/** While a name or a promotion is pending, every poll that shows a commit requests the list. */
const UNSETTLED_EVERY_MS = 50;
const SETTLED_EVERY_MS = 1_000;
/** Applies even if nothing was committed. */
const ANYHOW_EVERY_MS = 5_000;

/** The membership changes only with a commit; the leader's progress shows a change at once. */
export function isListingDue(
  { members, at, commitIndex }: MemberListing,
  by: MemberStatus,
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
  return now - at >= ANYHOW_EVERY_MS;
}

/**
 * The leader, the newest of two; without one, the member with the highest commit index. A learner
 * does not list the members.
 */
export function bestInformed(reports: readonly MemberReport[]): MemberReport | undefined {
  const answering = reports.filter((report) => isAnswering(report) && !report.listed.learner);
  const rank = ({ status }: MemberReport): readonly [number, number, number] => {
    const leads = status?.role === "leader";
    return [leads ? 1 : 0, leads ? status.term : 0, status?.commitIndex ?? 0];
  };
  return answering.toSorted((a, b) => {
    const [x, y] = [rank(a), rank(b)];
    return y[0] - x[0] || y[1] - x[1] || y[2] - x[2];
  })[0];
}
