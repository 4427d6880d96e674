/** Tracks the members in an etcd cluster's member list, and those that were dropped from it. */
import type { Symptom } from "../cluster-facts.ts";
import type { EtcdClient } from "./etcd-client.ts";
import { type ListedMember, type MemberListResponse, readMembers } from "./etcd-responses.ts";
import { type MemberReport, isAnswering, memberName } from "./member-report.ts";
import { type EtcdMember, type EtcdMemberOptions, createEtcdMember } from "./member.ts";
import { urlsOf } from "./member-address.ts";
import { createLineage } from "./problems/lineage.ts";
import type { Outsider } from "./problems/outsiders.ts";
import { otherCluster } from "./problems/shut-out.ts";
import { type MemberListing, bestInformed, isListingDue } from "./member-listing.ts";

export interface RosterOptions extends Omit<EtcdMemberOptions, "listed" | "known"> {
  readonly list: MemberListResponse;
  /** URLs that the user wrote, by the id of the member that answered there. */
  readonly known: ReadonlyMap<string, readonly string[]>;
}

/** The most dropped members that are still polled. */
const LEFT_OUT_LIMIT = 16;

/** A member that is only slow answers within this time. */
const SLOW_MS = 10_000;
const APART_EVERY_MS = 500;

interface Enrolled {
  readonly member: EtcdMember;
  /** The user's URLs for this member. `member` shares the array, and so sees later additions. */
  readonly known: string[];
  askedForListAt: number;
  /**
   * This member's list is not adopted, because it omits running voters that follow another leader.
   */
  isApart?: boolean;
  wasForced?: boolean;
  /** Set if the member leads another cluster, under the same member id as in ours. */
  foreign?: Symptom | undefined;
}

export class EtcdRoster {
  readonly #options: RosterOptions;
  readonly #enrolled = new Map<string, Enrolled>();
  readonly #lineage: ReturnType<typeof createLineage>;
  #list: MemberListResponse;
  #listing: MemberListing;
  #leftOut: readonly ListedMember[] = [];
  #isClosed = false;

  constructor(options: RosterOptions) {
    const { list, clock, wallClock } = options;
    this.#options = options;
    this.#list = list;
    this.#lineage = createLineage(wallClock);
    this.#listing = { members: list.members, at: clock.now(), commitIndex: -1 };
    this.#takeOver(list, false);
  }

  get clusterId(): string {
    return this.#list.clusterId;
  }

  members(): readonly EtcdMember[] {
    return [...this.#enrolled.values()].map(({ member }) => member);
  }

  reports(): readonly MemberReport[] {
    return this.members().map((member) => member.report());
  }

  /** The id of the member that should answer at that address. */
  ownerOf(url: string): string | undefined {
    return this.#list.members.find((listed) => this.#addressesOf(listed).includes(url))?.id;
  }

  formerNameOf(id: string): string | undefined {
    return this.#leftOut.find((listed) => listed.id === id)?.name;
  }

  /** The addresses that no member has, and those at which another server answers. */
  otherAddresses(): ReadonlySet<string> {
    const left = this.#leftOut.flatMap((listed) => this.#addressesOf(listed));
    const free = [...this.#options.written, ...left].filter((url) => !this.ownerOf(url));
    const taken = this.reports().filter(({ silent }) => silent?.kind === "other-member");
    return new Set([...free, ...taken.flatMap(({ listed }) => this.#addressesOf(listed))]);
  }

  symptoms(): readonly Symptom[] {
    const foreign = [...this.#enrolled.values()].flatMap((each) => each.foreign ?? []);
    return [...foreign, ...this.#lineage.symptoms()];
  }

  /**
   * Handles a member's answer, and refreshes the member list. The best informed member is asked for
   * the list when that is due. So is every new leader, because there may be two.
   */
  async answered(report: MemberReport, client: EtcdClient): Promise<void> {
    const { listed, status, leaderSince = -Infinity, backAt = -Infinity } = report;
    const enrolled = this.#enrolled.get(listed.id);
    if (status === undefined || enrolled === undefined) return;

    const voters = this.#list.members.filter(({ learner }) => !learner).length;
    this.#lineage.answered(enrolled, report, voters);
    if (status.role !== "leader") enrolled.foreign = undefined;

    // Without a leader the membership can't change, and a login would hang.
    if (status.leader === "") return;
    const now = this.#options.clock.now();
    const isBest = bestInformed(this.reports())?.listed.id === listed.id;
    const isNew = status.role === "leader" && leaderSince > enrolled.askedForListAt;
    if (!isNew && !(isBest && isListingDue(this.#listing, status, now))) return;

    if (!isNew && enrolled.isApart === true && now - enrolled.askedForListAt < APART_EVERY_MS) {
      return;
    }

    enrolled.askedForListAt = now;
    this.#listing = { ...this.#listing, at: now, commitIndex: status.commitIndex };
    const answer = await this.#options.session.call(client, "MemberList");
    const read = answer.ok ? readMembers(answer.value) : answer;

    // A failed listing doesn't make the member silent, since it has just answered.
    if (!read.ok || this.#isClosed || read.value.members.length === 0) return;
    const its = read.value.clusterId;
    const ours = this.clusterId;
    const isOther = ours !== "" && its !== ours;
    const hasRestarted = isNew && backAt >= leaderSince;
    if (!isOther && this.#lineage.listed(this.#list, read.value, hasRestarted)) {
      enrolled.wasForced = true;
    }

    // If the list omits voters that have a leader of their own, keep showing both sides.
    enrolled.isApart = this.#runningVoters().some(
      (other) =>
        ![status.leader, ""].includes(other.status?.leader ?? "") &&
        (isOther || read.value.members.every(({ id }) => id !== other.listed.id)),
    );

    const isForeign = isOther && (enrolled.isApart || !isBest);
    enrolled.foreign = isForeign
      ? otherCluster(listed.id, memberName(report), its, ours)
      : undefined;
    if (enrolled.isApart || !isBest) return;

    if (isOther) this.#lineage.listed(this.#list, read.value, false);
    this.#takeOver(read.value, isOther || enrolled.wasForced === true);
    enrolled.wasForced = false;
  }

  /** Handles an outsider's answer. If none of our voters answers, its cluster replaces ours. */
  meet({ url, status, list }: Outsider): void {
    const isWritten = this.#options.written.includes(url);
    const owner = this.#enrolled.get(this.ownerOf(url) ?? "")?.member.report();

    // Distrust an advertised address, such as localhost, at which its member has never answered.
    const isOurs = isWritten || owner === undefined || owner.status !== undefined;
    const isListed = list?.members.some(({ id }) => id === status.id) === true;
    const isGone = !this.#enrolled.has(status.id) && this.#runningVoters().length === 0;
    if (isOurs && isListed && isGone && status.leader !== "") {
      this.#lineage.listed(this.#list, list, false);
      this.#takeOver(list, true);
    }

    // An address that did not answer at first may be the only one that reaches its member.
    const enrolled = this.#enrolled.get(status.id);
    if (enrolled === undefined || isAnswering(enrolled.member.report())) return;

    if (isWritten && this.ownerOf(url) === undefined) enrolled.known.push(url);
  }

  close(): void {
    this.#isClosed = true;
    for (const member of this.members()) member.close();
  }

  #runningVoters(): readonly MemberReport[] {
    const now = this.#options.clock.now();
    const isSlow = ({ silent, askedAt = -Infinity }: MemberReport): boolean =>
      silent?.kind === "timeout" && now - askedAt < SLOW_MS;
    return this.reports().filter(
      (report) => !report.listed.learner && (isAnswering(report) || isSlow(report)),
    );
  }

  #addressesOf(listed: ListedMember): readonly string[] {
    return urlsOf(listed, this.#enrolled.get(listed.id)?.known ?? []);
  }

  /**
   * Adopts a new member list. `isBreak` marks a restore or a forced new cluster, after which the
   * dropped members may carry on by themselves and so are still polled.
   */
  #takeOver(list: MemberListResponse, isBreak: boolean): void {
    const ids = new Set(list.members.map(({ id }) => id));
    const gone = this.#list.members.filter(({ id }) => !ids.has(id));
    if (isBreak) this.#leftOut = [...this.#leftOut, ...gone].slice(-LEFT_OUT_LIMIT);
    this.#list = list;
    this.#listing = { ...this.#listing, members: list.members };

    for (const { id } of gone) {
      this.#enrolled.get(id)?.member.close();
      this.#enrolled.delete(id);
    }

    for (const listed of list.members) {
      const before = this.#enrolled.get(listed.id);
      before?.member.setListed(listed);
      if (before !== undefined) continue;
      const known = [...(this.#options.known.get(listed.id) ?? [])];
      const member = createEtcdMember({ ...this.#options, listed, known });
      this.#enrolled.set(listed.id, { member, known, askedForListAt: -Infinity });
    }
  }
}
