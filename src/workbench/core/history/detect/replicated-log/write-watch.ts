/** Follows one entry while the logs are rebuilt, and notes each step when it first shows. */
import { entryOf } from "#viewer/core/base/index.ts";
import type { CallFact, ReplicationFact, ReplyFact } from "../../../stream/journal/index.ts";
import {
  type EntryId,
  type FirstSeen,
  type LogCall,
  type MemberMoment,
  type MemberStep,
  type WriteFacts,
  termInRuns,
} from "../../../stream/replicated-log/index.ts";
import { POLL_DELAY_MS, type RebuiltLogs } from "./rebuild-logs.ts";
import { TERMS_LIMIT, conflictingRuns, runOf } from "./runs.ts";
import { WriteRequests } from "./write-requests.ts";
import type { RebuiltMember } from "./rebuilt-member.ts";

type Single =
  | "leader"
  | "kind"
  | "label"
  | "ordinal"
  | "voters"
  | "request"
  | "appended"
  | "committed"
  | "lost"
  | "refused";

export class WriteWatch {
  readonly #entry: EntryId;
  readonly #logs: RebuiltLogs;
  readonly #seen: { -readonly [Name in Single]?: WriteFacts[Name] } = {};
  readonly #sends = new Map<string, LogCall>();
  readonly #stored = new Map<string, MemberStep>();
  readonly #learnt = new Map<string, MemberStep>();
  readonly #applied = new Map<string, MemberMoment>();
  readonly #overwritten = new Map<string, WriteFacts["overwritten"][number]>();
  /** The term that each member was in when its copy was removed. */
  readonly #overwrittenIn = new Map<string, number>();
  readonly #firstSeen = new Map<string, FirstSeen>();
  readonly #calls = new WeakMap<CallFact, LogCall>();
  readonly #requests = new WriteRequests();
  /** When the leader of each later term was first seen, by term. */
  readonly #elected = new Map<number, MemberMoment>();
  /** Where each log ended, for the members that have been heard without a break. */
  readonly #ends = new Map<string, number>();
  #firstSeenAt: number | undefined;

  constructor(entry: EntryId, logs: RebuiltLogs) {
    this.#entry = entry;
    this.#logs = logs;
  }

  get facts(): WriteFacts | undefined {
    const { leader, kind, label, voters, request, appended, committed, lost, refused } = this.#seen;
    if (voters === undefined) return undefined;

    const stored = inOrder(this.#stored);
    // A copy that was overwritten meanwhile doesn't count.
    const copiesAt = (now: number): number =>
      stored.filter(
        ({ member, order }) =>
          voters.includes(member) &&
          order <= now &&
          now < (this.#overwritten.get(member)?.order ?? Infinity),
      ).length;

    return {
      ...this.#entry,
      leader,
      leaders: new Map(this.#elected),
      kind,
      label,
      ordinal: this.#seen.ordinal,
      voters,
      request: kind === "no-op" ? undefined : request,
      appended,
      sends: inOrder(this.#sends),
      stored,
      majority: stored.find(({ order }) => 2 * copiesAt(order) > voters.length),
      committed,
      learnt: inOrder(this.#learnt),
      applied: inOrder(this.#applied),
      firstSeen: new Map(this.#firstSeen),
      lost,
      refused,
      overwritten: inOrder(this.#overwritten),
    };
  }

  /** Whether nothing that comes at this instant or later can add a step. */
  isOver(at: number): boolean {
    const isLost = this.#seen.lost !== undefined;
    const [ends, all] = isLost
      ? [this.#overwritten, this.#stored]
      : [this.#applied, this.#logs.members];
    return (
      ends.size > 0 &&
      ends.size >= all.size &&
      [...ends.values()].every((end) => at - end.at > POLL_DELAY_MS)
    );
  }

  /**
   * Notes what a fact shows of the entry. Call it after the rebuilt logs have taken in that fact.
   */
  add(fact: ReplicationFact, order: number): void {
    if (fact.type === "gap") return this.#ends.clear();
    const moment = {
      at: fact.at,
      ts: fact.ts,
      order,
      member: fact.type === "call" ? fact.leader : fact.member,
    };
    if (fact.type === "request") return this.#requests.add(fact, moment);

    const member = this.#logs.members.get(moment.member);
    if (member === undefined) return;

    this.#noteName();
    if (fact.type === "call") {
      this.#noteLeader(fact.term, moment);
    } else if (fact.type === "report" && fact.role === "leader") {
      this.#noteLeader(fact.raft.term ?? 0, moment);
    }

    this.#noteGrowth(member, moment);
    if (fact.type === "call") this.#onCall(fact, moment);

    // Forget the copy of a member that accepted the entry, and then said that it lacks it.
    if (Math.max(member.withdrewTo ?? Infinity, member.lastIndex ?? 0) < this.#entry.index) {
      this.#stored.delete(moment.member);
      this.#learnt.delete(moment.member);
      const { stored } = this.#firstSeen.get(moment.member) ?? {};
      if (stored) this.#firstSeen.set(moment.member, { withdrawn: { from: stored, to: moment } });
    }

    this.#noteCopy(member, moment);
    if (this.#stored.size === 0) return;

    this.#noteVoters(fact.at);
    this.#noteFate(fact.type === "call" ? fact.term : member.term, moment);
    this.#noteCommit(member, moment);
    this.#noteFirst(member, moment);
    if (fact.type === "reply") this.#onReply(fact, moment);
  }

  #noteName(): void {
    const name = this.#logs.names.of(this.#entry);
    this.#seen.kind ??= name?.kind;
    this.#seen.label ??= name?.label;
    this.#seen.ordinal ??= name?.ordinal;
  }

  #noteLeader(term: number, moment: MemberMoment): void {
    if (term === this.#entry.term) {
      this.#seen.leader ??= moment.member;
    } else if (
      term > this.#entry.term &&
      !this.#elected.has(term) &&
      this.#elected.size < TERMS_LIMIT
    ) {
      this.#elected.set(term, moment);
    }
  }

  #noteGrowth({ lastIndex, report, term }: RebuiltMember, moment: MemberMoment): void {
    const { member, at } = moment;
    const before = this.#ends.get(member) ?? Infinity;
    if (lastIndex === undefined || report?.role === "out") {
      this.#ends.delete(member);
      return;
    }

    this.#ends.set(member, lastIndex);
    if (lastIndex <= before || member !== this.#seen.leader || term !== this.#entry.term) return;

    const request = this.#requests.take(member, lastIndex - before, at);
    if (before >= this.#entry.index || lastIndex < this.#entry.index) return;

    this.#seen.appended = moment;
    this.#seen.request = request;
  }

  #onCall(fact: CallFact, moment: MemberMoment): void {
    const { leader, member, term, previous, last, isDropped } = fact;
    const { index } = this.#entry;
    const call = { ...moment, member, leader, term, first: previous + 1, last, isDropped };
    this.#calls.set(fact, call);
    if (previous >= index || last < index || !this.#isInLogOf(term)) return;

    if (this.#sends.size === 0) {
      const { id } = fact.entries.find((each) => each.index === index) ?? {};
      if (id !== undefined) this.#seen.request = this.#requests.withId(id);
    }

    if (!this.#sends.has(member)) this.#sends.set(member, call);
  }

  #onReply(reply: ReplyFact, moment: MemberMoment): void {
    const { index, term } = this.#entry;
    const call = reply.call && this.#calls.get(reply.call);
    if (reply.matched === undefined) {
      const isOfEntry = reply.leader === this.#seen.leader && (call?.term ?? term) === term;
      const hasLedAgain = this.#elected.get(reply.term)?.member === reply.leader;
      if (isOfEntry && reply.term > term && !hasLedAgain && !this.#seen.committed) {
        this.#seen.refused ??= { ...moment, call };
      }
    } else if (call !== undefined) {
      const hasEntries = call.first <= Math.min(index, call.last);
      if (!this.#isInLogOf(call.term)) {
        if (hasEntries) attach(this.#overwritten, moment, call);
      } else if (call.last >= index) {
        if (hasEntries) {
          attach(this.#stored, moment, call);
        } else if (call.term === term && !this.#sends.has(call.member)) {
          this.#noteProof(moment, call);
        }
        if ((reply.call?.commitIndex ?? 0) >= index) this.#onTold(moment, call);
      }
    }
  }

  #noteProof(reply: MemberMoment, call: LogCall): void {
    const copy = this.#stored.get(call.member);
    if (copy && awaitsCall(copy, call)) {
      this.#stored.set(call.member, { proof: { ...reply, call }, ...copy });
    }
  }

  #onTold(moment: MemberMoment, call: LogCall): void {
    if (moment.member === this.#seen.committed?.member) return;
    if (!this.#learnt.has(moment.member)) this.#learnt.set(moment.member, moment);
    attach(this.#learnt, moment, call);
  }

  #noteCopy({ runs, overwritten, term: seenIn }: RebuiltMember, moment: MemberMoment): void {
    const { index, term } = this.#entry;
    const { member } = moment;
    const held = termInRuns(runs, index);
    if (held === term && !this.#stored.has(member)) {
      this.#stored.set(member, moment);
    } else if (held !== term && termInRuns(overwritten, index) === term) {
      const known = this.#overwritten.get(member);
      // An entry of a still later term only fills a place that was already empty.
      const removedIn = entryOf(this.#overwrittenIn, member, () => Math.max(seenIn, held ?? 0));
      const by = held === undefined || held > removedIn ? undefined : { index, term: held };
      if (known === undefined || (!known.by && moment.at - known.at < POLL_DELAY_MS)) {
        this.#overwritten.set(member, { ...(known ?? moment), by });
      }
    }
  }

  /**
   * Notes the voters when the entry is first seen. An entry from before the stream shows in the first
   * report of a `state`, so the other reports of that instant count too.
   */
  #noteVoters(at: number): void {
    const isSameState = at === this.#firstSeenAt && this.#seen.appended === undefined;
    if (this.#firstSeenAt !== undefined && !isSameState) return;
    this.#firstSeenAt = at;
    this.#seen.voters = [...this.#logs.members].flatMap(([uuid, { report }]) =>
      report?.isVoter ? uuid : [],
    );
  }

  /**
   * Notes whether the entry is now committed or lost. `seenIn` is the term of the member that the
   * current fact comes from.
   */
  #noteFate(seenIn: number, moment: MemberMoment): void {
    if (this.#seen.committed ?? this.#seen.lost) return;
    const { index, term } = this.#entry;
    const { committed } = this.#logs;

    // Credit the commit to the leader, even if a follower's report shows it first.
    const leader = seenIn === term ? this.#seen.leader : this.#elected.get(seenIn)?.member;
    const commit = { ...moment, member: leader ?? moment.member };
    if (termInRuns(committed, index) === term) {
      const own = committed.find((run) => run.term === seenIn && seenIn > term);
      const wasOpen = [...this.#stored.values()].some(({ order }) => order < moment.order);
      this.#seen.committed = {
        ...commit,
        withEntry: own && wasOpen ? { index: own.first, term: own.term } : undefined,
      };
      return;
    }

    const others = committed.filter(
      (run) => conflictingRuns(runOf(index, index, term), [run]).length > 0,
    );
    const other = others.find((run) => run.last >= index) ?? others.at(-1);
    if (other === undefined) return;

    const to = { index: Math.max(other.first, Math.min(index, other.last)), term: other.term };
    const member = (seenIn > term ? undefined : this.#committerOf(to.index)) ?? commit.member;
    this.#seen.lost = { ...moment, member, to };
  }

  /**
   * Who committed this index in a later term: that term's leader if it is known, or else any member
   * whose commit index has reached it.
   */
  #committerOf(index: number): string | undefined {
    const { committed, members } = this.#logs;
    const run = committed.find(({ term, last }) => term > this.#entry.term && last >= index);
    return (
      (run && this.#elected.get(run.term)?.member) ??
      [...members].find(([, { commitIndex = 0 }]) => commitIndex >= index)?.[0]
    );
  }

  #noteCommit({ commitIndex = 0, report }: RebuiltMember, moment: MemberMoment): void {
    const { member } = moment;
    const { index } = this.#entry;
    const { committed } = this.#seen;
    if (committed === undefined || commitIndex < index) return;
    if (!this.#stored.has(member)) this.#stored.set(member, moment);
    if (member !== committed.member && !this.#learnt.has(member)) this.#learnt.set(member, moment);
    if ((report?.raft.lastApplied ?? 0) >= index && !this.#applied.has(member)) {
      this.#applied.set(member, moment);
    }
  }

  #noteFirst({ commitIndex = 0 }: RebuiltMember, moment: MemberMoment): void {
    const { member } = moment;
    if (!this.#stored.has(member)) return;

    const isCommitted = this.#seen.committed !== undefined && commitIndex >= this.#entry.index;
    this.#firstSeen.set(member, {
      stored: moment,
      ...(isCommitted && { committed: moment }),
      ...(this.#overwritten.has(member) && { overwritten: moment }),
      ...this.#firstSeen.get(member),
    });
  }

  #isInLogOf(term: number): boolean {
    return this.#logs.leadersTermAt(term, this.#entry.index) === this.#entry.term;
  }
}

/**
 * Adds the call to a member's step, and gives the step the time of the reply. That holds even if
 * the member's report showed the step a moment earlier.
 */
function attach<Step extends MemberStep>(
  steps: Map<string, Step>,
  reply: MemberMoment,
  call: LogCall,
): void {
  const step = steps.get(reply.member);
  if (step !== undefined && awaitsCall(step, call)) {
    steps.set(reply.member, { ...step, ...reply, call });
  }
}

/** Whether a step has no call yet, and this one is soon enough to belong to it. */
function awaitsCall(step: MemberStep, call: LogCall): boolean {
  return step.call === undefined && call.at - step.at < POLL_DELAY_MS / 4;
}

function inOrder<Step extends MemberMoment>(steps: ReadonlyMap<string, Step>): readonly Step[] {
  return [...steps.values()].toSorted((a, b) => a.order - b.order);
}
